;; Shortens a message to a few hundred bytes that have the same CRC remainder, using only XOR.
;;
;; The method is known as Chorba (Sam Russell, 2024). The polynomial of CRC-32C divides
;;
;;   x^209 + x^144 + x^54 + x^39 + x^14 + 1
;;
;; so adding a shifted copy of this to a message does not change the remainder. Squaring it doubles every exponent, so
;; the same holds for units of 8 or 128 bits instead of single bits. A unit can therefore be dropped after it is XORed
;; into the units that come 65, 155, 170, 195 and 209 places later. Only the last 209 units remain.
;; These five distances are imported, so the module serves any polynomial that divides six such terms.
;;
;; crc-folding.ts embeds the assembled module. After a change here, crc-folding.slow.test.ts shows the new bytes.
(module
  ;; In ascending order, from 16 to 512. The last is also the number of units that remain.
  (import "distances" "0" (global $first i32))
  (import "distances" "1" (global $second i32))
  (import "distances" "2" (global $third i32))
  (import "distances" "3" (global $fourth i32))
  (import "distances" "4" (global $last i32))

  ;; 0x0000  zeros
  ;; 0x2000  the message, up to 0x8000 bytes
  ;; 0xa000  zeros
  ;; 0xc000  the message shortened to $last units of 16 bytes
  ;; 0xf000  the result
  (memory (export "memory") 1 1)

  ;; XORs into each byte at $target the five bytes that precede the corresponding byte at $source by the distances
  ;; above. $length must be positive, and is rounded up to a multiple of 16.
  (func $absorb (param $target i32) (param $source i32) (param $length i32) (param $unit i32)
    (local $end i32) (local $a i32) (local $b i32) (local $c i32) (local $d i32) (local $e i32)
    (local.set $end (i32.add (local.get $target) (local.get $length)))
    ;; From here on, all positions are relative to $target.
    (local.set $source (i32.sub (local.get $source) (local.get $target)))
    (local.set $a (i32.sub (local.get $source) (i32.mul (local.get $unit) (global.get $last))))
    (local.set $b (i32.sub (local.get $source) (i32.mul (local.get $unit) (global.get $fourth))))
    (local.set $c (i32.sub (local.get $source) (i32.mul (local.get $unit) (global.get $third))))
    (local.set $d (i32.sub (local.get $source) (i32.mul (local.get $unit) (global.get $second))))
    (local.set $e (i32.sub (local.get $source) (i32.mul (local.get $unit) (global.get $first))))
    (loop $next
      (local.get $target)
      (v128.load (local.get $target))
      (v128.xor (v128.load (i32.add (local.get $target) (local.get $a))))
      (v128.xor (v128.load (i32.add (local.get $target) (local.get $b))))
      (v128.xor (v128.load (i32.add (local.get $target) (local.get $c))))
      (v128.xor (v128.load (i32.add (local.get $target) (local.get $d))))
      (v128.xor (v128.load (i32.add (local.get $target) (local.get $e))))
      (v128.store)
      (local.set $target (i32.add (local.get $target) (i32.const 16)))
      (br_if $next (i32.lt_u (local.get $target) (local.get $end)))))

  ;; Shortens a message of more than $last units to $last units at $result, and destroys it. As many units before the
  ;; message must be zero.
  (func $shorten (param $result i32) (param $message i32) (param $length i32) (param $unit i32)
    (local $kept i32) (local $dropped i32) (local $tail i32)
    (local.set $kept (i32.mul (local.get $unit) (global.get $last)))
    (local.set $dropped (i32.sub (local.get $length) (local.get $kept)))
    (local.set $tail (i32.add (local.get $message) (local.get $dropped)))
    (memory.copy (local.get $result) (local.get $tail) (local.get $kept))
    (call $absorb (local.get $message) (local.get $message) (local.get $dropped) (local.get $unit))
    ;; The units that are kept absorb the dropped ones, but not each other.
    (memory.fill (local.get $tail) (i32.const 0) (local.get $kept))
    (call $absorb (local.get $result) (local.get $tail) (local.get $kept) (local.get $unit)))

  ;; $length must be above $last. $remainder is that of the bytes before the message.
  (func (export "fold") (param $length i32) (param $remainder i32)
    (i32.store (i32.const 0x2000) (i32.xor (i32.load (i32.const 0x2000)) (local.get $remainder)))
    ;; Units of 16 bytes are faster, because their loads are aligned, but they need a second round.
    (if (i32.le_u (local.get $length) (i32.const 8192))
      (then
        (call $shorten (i32.const 0xf000) (i32.const 0x2000) (local.get $length) (i32.const 1)))
      (else
        (call $shorten (i32.const 0xc000) (i32.const 0x2000) (local.get $length) (i32.const 16))
        (call $shorten (i32.const 0xf000) (i32.const 0xc000) (i32.shl (global.get $last) (i32.const 4)) (i32.const 1))))))

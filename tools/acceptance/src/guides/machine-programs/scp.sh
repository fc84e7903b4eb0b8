# scp [-r] FILE... [root@]HOST:[PATH]
target=${!#}
host=${target%%:*}
path=${target#*:}
sources=()
for each in "${@:1:$#-1}"; do
  # Through /proc, because ssh would take a path of the sandbox for one of the other machine.
  [[ $each = -* ]] || each=/proc/$$/cwd/$(realpath --relative-to . "$each")
  sources+=("$each")
done
ssh "${host//[][]/}" "cp ${sources[*]@Q} '${path:-.}'" || fail "cannot copy to $target"

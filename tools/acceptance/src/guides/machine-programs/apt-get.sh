# Installs the units of the Debian package. The programs are on every machine's PATH already.
for each; do
  [[ $each = ./kontiki*.deb ]] || continue
  [ -s "$each" ] || fail "there is no package $each"
  ln -sfT "$SANDBOX/operator/deploy/systemd" "$MACHINE/units"
done

# Installs the units of the Debian package. The programs are on every machine's PATH already.
for each; do
  [[ $each = ./kontiki*.deb ]] || continue
  [ -s "$each" ] || fail "there is no package $each"
  # The operator's machine has no /var of its own.
  if [ "$MACHINE" != "$SANDBOX" ]; then dpkg --force-bad-path --force-unsafe-io --install "$each"; fi
  ln -sfT "$SANDBOX/operator/deploy/systemd" "$MACHINE/units"
done

# shellcheck shell=bash
# Functions that change a machine. Each can be repeated.

# replace_file PATH: writes standard input to a private file, in one step and durably.
replace_file() (
  umask 077
  directory=$(dirname "$1")
  mkdir -p "$directory" && cat > "$1.new" && sync "$1.new" && mv -f "$1.new" "$1" && sync "$directory"
)

# write_root_file PATH BASE64
write_root_file() { printf %s "$2" | base64 -d | replace_file "$1"; }

# write_service_file PATH BASE64: root must not follow a link that the service's user has placed in its own directory.
write_service_file() {
  printf %s "$2" | base64 -d |
    runuser -u kontiki -- bash -c "$(declare -f replace_file); replace_file \"\$1\"" bash "$1"
}

service_directory() { install -d -m 700 -o kontiki -g kontiki "$1"; }

# backup_directory PATH: creates it, or takes over an empty one, such as a new disk.
backup_directory() {
  if [ ! -e "$1" ] || [ -z "$(ls -A -I lost+found "$1")" ]; then service_directory "$1"; fi
}

# use_config VARIABLES_FILE CONFIG_FILE
use_config() {
  touch "$1"
  if [ "$(grep ETCD_CONFIG_FILE= "$1" | tail -n 1)" != "ETCD_CONFIG_FILE=$2" ]; then
    printf '\nETCD_CONFIG_FILE=%s\n' "$2" >> "$1"
    sync "$1"
  fi
}

# install_package LOCK_SECONDS: installs the Debian package that is the input.
install_package() {
  cd "$(dirname "$INPUT")" || exit
  mv "$INPUT" kontiki.deb
  # On Ubuntu, needrestart would restart the member without regard for the quorum.
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
  apt-get install --yes --quiet --reinstall --allow-downgrades --no-remove -o Dpkg::Options::=--force-confold \
    -o DPkg::Lock::Timeout="$1" -o APT::Sandbox::User=root ./kontiki.deb < /dev/null >&2
}

# restart_unit UNIT: starts or restarts it, and does not wait.
restart_unit() {
  systemctl enable --quiet "$1"
  systemctl restart --no-block "$1"
}

# reboot_machine UNIT: a member that stops before the network does hands its leadership over, and tells its clients.
# If the reboot is refused, it starts the unit again, and prints why.
reboot_machine() {
  local status=0 text
  text=$(systemctl stop "$1" 2>&1 && systemctl reboot 2>&1) || status=$?
  # The shutdown itself may end systemctl with a signal.
  if ((status > 0 && status <= 128)); then
    systemctl start --no-block "$1" || true
    echo "${text:-systemctl has exited with $status}"
  fi
}

# shellcheck shell=bash
# Defines apt_source, which runs apt-get with the source packages of this Debian release. Set `cache` before including it.
# The package lists are kept in $cache/apt, so the system's lists do not change and root is not required.

# shellcheck source=/dev/null
. /etc/os-release
if [ "$ID" != debian ]; then
  echo "$0: this build needs Debian's source packages, but this system is $PRETTY_NAME." \
    "Run it on Debian 12 or later, or in a Debian container." >&2
  exit 1
fi

# The libraries are linked statically, so users get security fixes only through a new build.
mkdir -p "${cache:?}/apt/lists/partial"
cat >"$cache/apt/sources.list" <<END
deb-src http://deb.debian.org/debian $VERSION_CODENAME main
deb-src http://deb.debian.org/debian $VERSION_CODENAME-updates main
deb-src http://deb.debian.org/debian-security $VERSION_CODENAME-security main
END

apt_source() {
  apt-get -q -o Dir::Etc::SourceList="$cache/apt/sources.list" -o Dir::Etc::SourceParts=/dev/null \
    -o Dir::State::Lists="$cache/apt/lists" -o Dir::Cache="$cache/apt" -o APT::Sandbox::User=root "$@"
}

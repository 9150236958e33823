# shellcheck shell=bash
# The functions that the release scripts share. They also run in macOS's bash 3.2.

fail() {
  echo "$0: $*" >&2
  exit 1
}

project_version() { sed -n 's/^project(vivarium VERSION \([0-9.]*\).*/\1/p' "$ROOT/CMakeLists.txt"; }

# all_or_none NAME...: succeeds if all these environment variables are set, and returns 1 if none is.
# If only some are set, the script exits, so that a misspelt secret cannot result in an unsigned release.
all_or_none() {
  local name missing=()
  for name in "$@"; do
    [ -n "${!name:-}" ] || missing+=("$name")
  done
  [ ${#missing[@]} != $# ] || return 1
  [ ${#missing[@]} = 0 ] || fail "signing also requires ${missing[*]}. Set all of $*, or set none of them for an unsigned release."
}

# package BUILD CPACK_OPTION...: runs CPack, which writes its packages to $WORK.
package() {
  ! grep -qs '^VIV_QUICK_BUILD:BOOL=ON' "$1/CMakeCache.txt" ||
    fail "$1 is a quick build, which is only partly optimised. To build for a package, run installers/release/build build/package."
  cpack --config "$1/CPackConfig.cmake" -B "$WORK" "${@:2}"
}

# package_signed SIGN PATTERN BUILD CPACK_OPTION...: also runs the script SIGN on the package's files that match PATTERN.
# CPack continues after an error in sign.cmake, so that script confirms its success with a file.
package_signed() {
  rm -f "$WORK/signed"
  SIGN=$1 PATTERN=$2 DONE=$WORK/signed package "${@:3}" -D "CPACK_PRE_BUILD_SCRIPTS=$ROOT/installers/release/sign.cmake"
  [ -e "$WORK/signed" ] || fail "could not sign the programs. See the errors above."
}

# debug_archive PACKAGE PROGRAM...: saves the debug symbols of the unstripped programs in an archive next to the package.
# PACKAGE is the path of the package without its extension. The archive is PACKAGE-debug.tar.gz.
debug_archive() {
  local folder=$1-debug program
  mkdir "$folder"
  for program in "${@:2}"; do
    if [ "$(uname -s)" = Darwin ]; then
      dsymutil "$program" -o "$folder/${program##*/}.dSYM"
    else
      objcopy --only-keep-debug "$program" "$folder/${program##*/}.debug"
    fi
  done
  tar -czf "$folder.tar.gz" -C "${folder%/*}" "${folder##*/}"
}

# deliver FOLDER FILE...: moves finished files to the folder of the release.
deliver() {
  mkdir -p "$1"
  mv "${@:2}" "$1"
}

shopt -s extglob
ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
WORK=$(mktemp -d) # Only this user can read it. It also holds the decoded signing keys.
trap 'rm -rf "$WORK"' EXIT

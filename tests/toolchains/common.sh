# shellcheck shell=bash
# What ./test --latest, --macos and --container share. Include it from the top folder. Downloads are kept in ~/.cache/vivarium.
cache=${XDG_CACHE_HOME:-$HOME/.cache}/vivarium

# conda_prefix NAME [OPTION...]: installs the packages of installers/packages/conda-NAME.txt into $cache/NAME, unless they
# are there. Delete that folder to get newer versions.
conda_prefix() {
  local list=installers/packages/conda-$1.txt prefix=$cache/$1 action=create
  shift
  cmp -s "$list" "$prefix/packages.txt" && return
  if ! command -v micromamba >/dev/null; then
    echo "This check installs packages from conda-forge. Install micromamba, and then run it again." >&2
    return 1
  fi
  if [ -d "$prefix/conda-meta" ]; then action=install; else rm -rf "$prefix"; fi # A failed installation is started again.
  mkdir -p "$cache"
  micromamba "$action" --yes --override-channels --channel conda-forge --prefix "$prefix" --file "$list" "$@" >"$prefix.log" 2>&1 ||
    { tail -20 "$prefix.log" >&2; return 1; }
  cp "$list" "$prefix/packages.txt"
}

# conda-forge has QScintilla and QtKeychain only for Qt 5. Qt 6 is binary compatible with its earlier versions, so the
# system's copies are used instead. They get a prefix of their own, which keeps the system's other headers out of the build.
link_qt_addons() {
  mkdir -p "$cache/qt-addons/include" "$cache/qt-addons/lib"
  find /usr/include -maxdepth 3 \( -path '*/qt6/Qsci' -o -name qt6keychain \) -exec ln -sf {} "$cache/qt-addons/include" \;
  find /usr/lib* -maxdepth 2 \( -name 'libqscintilla2_qt6.so*' -o -name 'libqt6keychain.so*' \) \
    -exec ln -sf {} "$cache/qt-addons/lib" \;
}

install_latest() {
  installers/setup && conda_prefix latest && link_qt_addons
}

# build NAME OPTION...: configures and builds build/NAME with the release settings. Warnings are errors.
build() {
  local folder=build/$1
  shift
  mkdir -p build
  cmake --preset release -B "$folder" -DCMAKE_COMPILE_WARNING_AS_ERROR=ON -DVIV_QT_ADDONS="$cache/qt-addons" \
    -DQt6Keychain_DIR="$PWD/tests/toolchains/addons" -DQSCINTILLA_INCLUDE="$cache/qt-addons/include" "$@" \
    >"$folder.log" 2>&1 || { cat "$folder.log"; return 1; }
  cmake --build "$folder" -- -k 0
}

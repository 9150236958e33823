# shellcheck shell=bash
# Times the phases of ./test and .ci/run. The outermost script that includes this file prints all durations when it exits,
# followed by the file "$VIV_PHASES.failures" if a script has written it.

if [ -z "${VIV_PHASES:-}" ]; then
  VIV_PHASES=$(mktemp)
  export VIV_PHASES
  trap 'echo "== Durations"; cat "$VIV_PHASES"; printf "%6d s  Total\n" "$SECONDS"
    [ ! -e "$VIV_PHASES.failures" ] || cat "$VIV_PHASES.failures"; rm -f "$VIV_PHASES" "$VIV_PHASES.failures"' EXIT
fi

# phase NAME COMMAND...: runs the command, records its duration, and returns its exit status.
phase() {
  local name=$1 started=$SECONDS status=0
  shift
  echo "== $name ($(date +%H:%M:%S))"
  "$@" || status=$?
  printf '%6d s  %s\n' $((SECONDS - started)) "$name" >>"$VIV_PHASES"
  return "$status"
}

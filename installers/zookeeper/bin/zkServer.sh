#!/usr/bin/env bash
# Runs viv server with the arguments, output and exit statuses of Apache ZooKeeper's zkServer.sh. See help/servers.md.
ZOOBINDIR=$(dirname "$(readlink -f "$0")")
viv=
# shellcheck disable=SC2034 # zkEnv.sh reads it.
server_script=1
# shellcheck source=/dev/null
. "$ZOOBINDIR/zkEnv.sh"

config=${2:-${ZOOCFG:-zoo.cfg}}
case $config in */*) ;; *) config=$ZOOCFGDIR/$config ;; esac
echo "Using config: $config" >&2

# fail STATUS_LINE CAUSE
fail() {
  echo "$1"
  printf '%s\n' "$2" >&2
  exit 1
}

start() {
  printf 'Starting zookeeper ... '
  set -- --readiness-lines
  if [ -n "$ZOOPIDFILE" ]; then
    mkdir -p "$(dirname "$ZOOPIDFILE")"
    set -- "$@" --pid-file "$ZOOPIDFILE"
  fi
  # If the default directory is read-only, as in a package, viv writes the log to dataDir.
  logs=${ZOO_LOG_DIR:-$ZOOKEEPER_PREFIX/logs}
  if [ -n "$ZOO_LOG_DIR" ] || { mkdir -p "$logs" 2>/dev/null && [ -w "$logs" ]; }; then
    set -- "$@" --log-file "$logs/${ZOO_LOG_FILE:-zookeeper-$USER-server-$(uname -n).out}"
  fi
  if output=$("$viv" server start "$@" "$config" 2>&1); then
    echo STARTED
    printf '%s\n' "$output" | sed '/^STARTED as process /d' >&2
    return
  fi
  case $output in
    "The server is already running as process "*) echo "${output#The server is }" && exit 1 ;;
    *) fail "FAILED TO START" "$output" ;;
  esac
}

stop() {
  printf 'Stopping zookeeper ... '
  set -- ${ZOOPIDFILE:+--pid-file "$ZOOPIDFILE"}
  [ -e "$ZOOPIDFILE" ] || set -- "$@" --missing-ok
  output=$("$viv" server stop "$@" "$config" 2>&1) || fail "FAILED TO STOP" "$output"
  file=${output#No server to stop: }
  file=${file% does not refer to a running Vivarium server.}
  if [ "$file" = "$output" ]; then
    echo STOPPED
    printf '%s\n' "$output" | sed '/^STOPPED$/d' >&2
  elif [ -e "$file" ]; then
    echo "no zookeeper to stop ($file does not refer to a running Vivarium server with this configuration)"
  else
    echo "no zookeeper to stop (could not find file $file)"
  fi
}

status() {
  if output=$("$viv" server status "$config" 2>&1); then
    printf '%s\n' "$output" | sed '/^Warning: /d'
    printf '%s\n' "$output" | sed '/^Warning: /!d' >&2
    return
  fi
  # Health checks search for "Mode", so that line must not appear while the server has no quorum.
  printf '%s\n' "$output" | grep '^Client port found'
  printf '%s\n' "$output" | sed '/^Client port found/d; /^Mode: /d; s/^Error contacting service[^(]*(\(.*\))$/\1/' >&2
  echo "Error contacting service. It is probably not running."
  exit 1
}

case $1 in
  start) start ;;
  start-foreground) exec "$viv" server run --readiness-lines "$config" ;;
  stop) stop ;;
  restart)
    # A server that could not start again is left running.
    output=$("$viv" server check "$config" 2>&1 >/dev/null) || fail "FAILED TO RESTART" "$output"
    stop
    start
    ;;
  status) status ;;
  # This is the version that the server reports to srvr.
  version) echo "Apache ZooKeeper, version 3.9.5-vivarium-$("$viv" --version | sed 's/^viv //')" ;;
  print-cmd) printf '"%s" server run --readiness-lines "%s"\n' "$viv" "$config" ;;
  *)
    echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd}" >&2
    exit 2
    ;;
esac

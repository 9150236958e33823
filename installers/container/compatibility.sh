#!/bin/bash
# Replaces the start-up scripts and probes of Bitnami's and Confluent's images. The Dockerfile links their names to this file.
case ${0##*/} in
  entrypoint.sh) exec "$@" ;;
  run | run.sh) exec /docker-entrypoint.sh zkServer.sh start-foreground "$@" ;;
  # This is also a liveness probe, so it must succeed without a quorum.
  healthcheck.sh) echo srvr | nc -w "${ZOO_HC_TIMEOUT:-5}" localhost "${ZOO_PORT_NUMBER:-2181}" | grep -qi zookeeper ;;
  zookeeper-shell) exec zkCli.sh -server "$@" ;;
  cub)
    [[ $# = 3 && $1 = zk-ready ]] || { echo "This image supports only: cub zk-ready HOST:PORT SECONDS" >&2; exit 2; }
    # shellcheck disable=SC2016 # The inner shell expands $0.
    exec timeout "$3" sh -c 'until zkCli.sh -server "$0" sync /; do sleep 1; done' "${2%%/*}"
    ;;
esac

#!/bin/bash
# The container's entry point. Writes zoo.cfg, myid and the JAAS files from the variables of the official and Bitnami ZooKeeper
# images, and then runs its arguments. resources/help/container.md lists the variables.
#
# Values are never evaluated, passed as arguments to other programs, or printed if they could be secret. Every variable that was
# not applied is reported. If it appears to ask for protection, the container does not start.
set -euf -o pipefail
shopt -s lastpipe
trap 'exit 143' TERM # Process 1 would otherwise ignore these signals.
trap 'exit 130' INT

readonly bitnami_data=/bitnami/zookeeper/data file_limit=65536
readonly protection='AUTH|SASL|TLS|SSL|SECUR|KERBEROS|KRB|JAAS|PASSWORD|USER|DIGEST|STORE|CERT|FIPS|AUDIT|ACL|PORT_?ADDRESS|_ADDRESS'
declare -A given=()    # The non-empty variables that concern ZooKeeper.
declare -A used=()     # For each variable that was read, "always" or "generated": it applies only to a generated zoo.cfg.
declare -A settings=() # The values for zoo.cfg.
keys=()                # The keys of `settings`, in order.
scope=always server_jaas='' client_jaas='' java_options=''

warn() { printf 'Warning: %s\n' "$*" >&2; }
fail() {
  printf 'Cannot start the container: %s\n' "$*" >&2
  exit 1
}

# Variables

read_environment() {
  local entry name
  env -0 | while IFS= read -r -d '' entry; do
    name=${entry%%=*}
    case ${name^^} in
      *_SERVICE_HOST | *_SERVICE_PORT* | *_PORT_[0-9]*_TCP*) continue ;; # Kubernetes sets these for each service.
      ZOOKEEPER_ENV_* | ZOOKEEPER_NAME) continue ;;                      # Docker sets these for --link.
      ZOO_* | ZOOKEEPER_* | ALLOW_ANONYMOUS_LOGIN* | ALLOW_EMPTY_PASSWORD* | JVMFLAGS_FILE) ;;
      *) continue ;;
    esac
    [[ $name =~ ^[A-Za-z0-9_.-]+$ ]] || fail "the name of a ZooKeeper variable contains a space or another invalid character."
    [[ -z ${entry#*=} || ${entry#*=} == tcp://* ]] || given[$name]=${entry#*=}
  done
}

# lookup NAME...: succeeds if one of these equivalent variables, or its _FILE form, is set. Sets `variable` and `value`.
lookup() {
  local name file found LC_ALL=C
  variable=$1 value=''
  for name; do
    used[$name]=$scope used[${name}_FILE]=$scope
    found=${given[$name]-} file=${given[${name}_FILE]-}
    if [[ $file ]]; then
      found=$(head -c $((file_limit + 1)) 2>/dev/null <"$file") || fail "user $EUID cannot read the file that ${name}_FILE names."
      [[ $found && ${#found} -le $file_limit ]] || fail "the file that ${name}_FILE names is empty or larger than 64 KiB."
    fi
    [[ $found ]] || continue
    [[ -z $value || $value == "$found" ]] || fail "$variable and $name have different values. Set only one of them."
    variable=$name value=$found
  done
  [[ $value ]]
}

# lookup_switch NAME...: like lookup, for yes or no. Sets `value` to true or false.
lookup_switch() {
  lookup "$@" || return
  case ${value,,} in
    yes | true | 1) value=true ;;
    no | false | 0) value=false ;;
    *) fail "$variable must be yes or no." ;;
  esac
}

# enabled SWITCH PATTERN: succeeds if the switch is on. If it is explicitly off, the variables that match PATTERN are not needed.
enabled() {
  local name
  lookup_switch "$1" || return
  export "$1=$value" # viv checks it too, in case the command names another zoo.cfg.
  [[ $value == false ]] || return 0
  for name in "${!given[@]}"; do
    [[ ! $name =~ ^($1|$2) ]] || used[$name]=always
  done
  return 1
}

# split SEPARATORS: splits `value` into the array `words`.
split() {
  local IFS=$1$' \t\r\n'
  # shellcheck disable=SC2206 # File name expansion is off.
  words=($value)
}

# Collects the text in which viv looks for -D options. zoo.cfg overrides these options, so it must not contradict them.
read_java_options() {
  if lookup JVMFLAGS; then export JVMFLAGS=$value; fi
  java_options="${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-} ${KAFKA_OPTS-} ${EXTRA_ARGS-} ${JAVA_OPTS-} ${SERVER_JVMFLAGS-}"
  java_options+=" ${JVMFLAGS-} ${_JAVA_OPTIONS-} $(grep -hsv '^ *#' "$conf_dir"/{zookeeper-env.sh,java.env} || true)"
}

# java_option KEY: succeeds if a -D option sets this key. Sets `value`.
java_option() {
  [[ $java_options =~ .*-D(zookeeper\.)?"$1"=[\"\']?([^[:space:]\"\']*) ]] && value=${BASH_REMATCH[2]}
}

require_one_line() {
  [[ $1 != *[[:cntrl:]]* ]] || fail "$variable contains a line break or another control character. Remove it."
}

# zoo.cfg

# put KEY VALUE
put() {
  require_one_line "$2"
  [[ ${settings[$1]+set} ]] || keys+=("$1")
  settings[$1]=$2
}

# put_default KEY VALUE: like put, but a -D option takes precedence.
put_default() { java_option "$1" || put "$1" "$2"; }

# put_extra KEY VALUE: like put, but refuses to change a security setting that another variable has set.
put_extra() {
  local key=${1#zookeeper.}
  [[ ! ${key^^} =~ $protection || ${settings[$key]-$2} == "$2" ]] ||
    fail "$variable sets $key, but another variable gives it a different value. Remove one of them."
  put "$key" "$2"
}

# map KEY NAME...: sets the key if one of the variables is set. map_switch does the same for yes or no.
map() { ! lookup "${@:2}" || put "$1" "$value"; }
map_switch() { ! lookup_switch "${@:2}" || put "$1" "$value"; }

add_basic_settings() {
  put dataDir "$data_dir"
  [[ -z $data_log_dir ]] || put dataLogDir "$data_log_dir"
  put tickTime 2000
  put initLimit 10
  put syncLimit 5
  put_default electionPortBindRetry 0 # The container's own name may not resolve at once.
  put_default 4lw.commands.whitelist srvr,mntr
  put_default admin.enableServer true
  put_default admin.serverAddress 0.0.0.0

  map tickTime ZOO_TICK_TIME
  map initLimit ZOO_INIT_LIMIT
  map syncLimit ZOO_SYNC_LIMIT
  map maxClientCnxns ZOO_MAX_CLIENT_CNXNS
  map maxCnxns ZOO_MAX_CNXNS
  map maxSessionTimeout ZOO_MAX_SESSION_TIMEOUT
  map preAllocSize ZOO_PRE_ALLOC_SIZE
  map snapCount ZOO_SNAPCOUNT
  map autopurge.purgeInterval ZOO_AUTOPURGE_PURGEINTERVAL ZOO_AUTOPURGE_INTERVAL
  map autopurge.snapRetainCount ZOO_AUTOPURGE_SNAPRETAINCOUNT ZOO_AUTOPURGE_RETAIN_COUNT
  map 4lw.commands.whitelist ZOO_4LW_COMMANDS_WHITELIST
  map peerType ZOO_PEER_TYPE
  map admin.serverPort ZOO_ADMIN_SERVER_PORT_NUMBER
  map metricsProvider.httpPort ZOO_PROMETHEUS_METRICS_PORT_NUMBER
  map_switch admin.enableServer ZOO_ADMINSERVER_ENABLED ZOO_ENABLE_ADMIN_SERVER
  map_switch standaloneEnabled ZOO_STANDALONE_ENABLED
  map_switch reconfigEnabled ZOO_RECONFIG_ENABLED
  map_switch quorumListenOnAllIPs ZOO_LISTEN_ALLIPS_ENABLED
  map_switch fips-mode ZOO_FIPS_MODE
  if lookup_switch ZOO_ENABLE_PROMETHEUS_METRICS && [[ $value == true ]]; then
    put metricsProvider.className org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
  fi
}

# Only the official image's syntax contains "=". It includes the client ports, and Bitnami's does not.
add_members() {
  local word key line position=0
  map clientPort ZOO_PORT_NUMBER ZOO_PORT
  local port=${settings[clientPort]-2181}
  if ! lookup ZOO_SERVERS && [[ ${settings[standaloneEnabled]-} == false ]]; then value=localhost:2888:3888::$id; fi
  if [[ $value == *=* ]]; then split ''; else put clientPort "$port" && split ',;'; fi
  for word in "${words[@]}"; do
    [[ $word ]] || continue
    position=$((position + 1))
    if [[ $word =~ ^((server|group|weight)\.[0-9]+)=(.+)$ ]]; then
      key=${BASH_REMATCH[1]} line=${BASH_REMATCH[3]}
    elif [[ $value != *=* && $word =~ ^(.+:[0-9]+:[0-9]+(:observer|:participant)?)(::([0-9]+))?$ ]]; then
      key=server.${BASH_REMATCH[4]:-$position} line="${BASH_REMATCH[1]};$port"
    else
      fail "entry $position of ZOO_SERVERS is invalid. Write all entries as server.1=HOST:2888:3888;2181 or all as HOST:2888:3888."
    fi
    [[ -z ${settings[$key]-} ]] || fail "ZOO_SERVERS contains $key twice. Give each server its own ID."
    put "$key" "$line"
  done
}

# add_tls VARIABLE_PREFIX KEY_PREFIX
add_tls() {
  local store
  for store in keyStore trustStore; do
    map "$2.$store.location" "$1_${store^^}_FILE"
    map "$2.$store.password" "$1_${store^^}_PASSWORD"
    map "$2.$store.type" "$1_${store^^}_TYPE"
  done
}

add_encryption() {
  if enabled ZOO_TLS_CLIENT_ENABLE 'ZOO_TLS_CLIENT_|ZOO_TLS_PORT_NUMBER'; then
    put_default admin.serverAddress 127.0.0.1 # The AdminServer has no TLS.
    put secureClientPort 3181
    map secureClientPort ZOO_TLS_PORT_NUMBER
    map ssl.clientAuth ZOO_TLS_CLIENT_AUTH
    add_tls ZOO_TLS_CLIENT ssl
  fi
  if enabled ZOO_TLS_QUORUM_ENABLE ZOO_TLS_QUORUM_; then
    put sslQuorum true
    map ssl.quorum.clientAuth ZOO_TLS_QUORUM_CLIENT_AUTH
    add_tls ZOO_TLS_QUORUM ssl.quorum
  fi
}

add_extra_settings() {
  local name word
  for name in "${!given[@]}"; do
    [[ $name != ZOO_CFG_?* || $name =~ ^ZOO_CFG_EXTRA(_FILE)?$ ]] || printf '%s\n' "$name"
  done | sort | while read -r name; do
    word=${name#ZOO_CFG_}
    ! lookup "$name" || put_extra "${word//_/.}" "$value"
  done
  lookup ZOO_CFG_EXTRA || true
  split ''
  for word in "${words[@]}"; do
    [[ $word =~ ^([A-Za-z0-9_.-]+)=(.*)$ ]] || fail "ZOO_CFG_EXTRA must contain only KEY=VALUE entries, separated by spaces."
    put_extra "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}"
  done
}

require_consistent_java_options() {
  local key
  for key in "${keys[@]}"; do
    if [[ ${key^^} =~ $protection ]] && java_option "$key" && [[ $value != "${settings[$key]}" ]]; then
      fail "a -D option and the container's variables give $key different values. Remove one of them."
    fi
  done
}

# If no client port is set anywhere, the server gets the usual one, unless it is meant to accept only TLS.
add_missing_client_port() {
  local key
  for key in "${keys[@]}"; do
    [[ $key != clientPort && ($key != server.* || ${settings[$key]} != *\;*) ]] || return 0
  done
  [[ "${keys[*]} $java_options" == *secureClientPort* ]] || put clientPort 2181
}

config_line() { printf '%s=%s\n' "$1" "${settings[$1]//\\/\\\\}"; }

config_text() {
  local key
  echo "# Generated from the container's variables. After you edit this file, changes to the variables no longer apply."
  for key in "${keys[@]}"; do
    config_line "$key"
  done
}

# JAAS files

# add_option NAME VALUE: appends an option to `options`.
add_option() {
  local text quoted=()
  for text; do
    require_one_line "$text"
    [[ $text != *\$\{* ]] || fail "$variable contains \${, which a JAAS file cannot represent. Choose another value."
    text=${text//\\/\\\\}
    quoted+=("\"${text//\"/\\\"}\"")
  done
  options+=$'\n'"    ${quoted[0]}=${quoted[1]}"
}

section() { printf '%s {\n    org.apache.zookeeper.server.auth.DigestLoginModule required%s;\n};\n' "$1" "$options"; }

# read_accounts PREFIX: sets `options` to the accounts in PREFIX_USERS and PREFIX_PASSWORDS.
read_accounts() {
  local users index
  lookup "$1_USERS" || fail "authentication is enabled, but $variable is not set."
  require_one_line "$value"
  value=${value//[,;]/ } && split '' && users=("${words[@]}")
  lookup "$1_PASSWORDS" || fail "authentication is enabled, but $variable is not set."
  require_one_line "$value"
  value=${value//[,;]/ } && split ''
  [[ ${#words[@]} -eq ${#users[@]} ]] ||
    fail "$1_USERS and $1_PASSWORDS must have the same number of entries. Commas, semicolons and spaces separate them."
  options='' variable="$1_USERS or $1_PASSWORDS"
  for index in "${!users[@]}"; do
    add_option "user_${users[index]}" "${words[index]}"
  done
}

# read_login PREFIX: sets `options` to the login in PREFIX_USER and PREFIX_PASSWORD.
read_login() {
  options=''
  lookup "$1_USER" || fail "authentication is enabled, but $variable is not set."
  add_option username "$value"
  lookup "$1_PASSWORD" || fail "$1_USER is set, but $variable is not."
  add_option password "$value"
}

add_authentication() {
  local name anonymous_denied='' key
  for name in ALLOW_ANONYMOUS_LOGIN ALLOW_EMPTY_PASSWORD; do
    if scope=always lookup_switch "$name" && [[ $value == false ]]; then anonymous_denied=$name; fi
  done
  if enabled ZOO_ENABLE_AUTH 'ZOO_(SERVER|CLIENT)_(USER|PASSWORD)'; then
    # Bitnami's image sets ACLs on the root instead, which leaves the znodes below it open to anonymous clients.
    put sessionRequireClientSASLAuth true
    put authProvider.1 org.apache.zookeeper.server.auth.SASLAuthenticationProvider
    put_default admin.serverAddress 127.0.0.1 # Most AdminServer commands have no authentication.
    read_accounts ZOO_SERVER
    server_jaas+=$(section Server)$'\n'
    if lookup ZOO_CLIENT_USER; then
      read_login ZOO_CLIENT
      client_jaas=$(section Client)
    fi
  elif [[ $anonymous_denied ]]; then
    fail "$anonymous_denied is off, but authentication is not enabled. Set ZOO_ENABLE_AUTH=yes, or remove the variable."
  fi
  if enabled ZOO_ENABLE_QUORUM_AUTH ZOO_QUORUM_; then
    for key in enableSasl learnerRequireSasl serverRequireSasl; do
      put "quorum.auth.$key" true
    done
    read_accounts ZOO_QUORUM_SERVER
    server_jaas+=$(section QuorumServer)$'\n'
    read_login ZOO_QUORUM_LEARNER
    server_jaas+=$(section QuorumLearner)$'\n'
  fi
  [[ -z $server_jaas ]] || put java.security.auth.login.config "$conf_dir/zkServer.jaas"
}

# Files and directories

# read_directory NAME DEFAULT: sets `value` to a directory.
read_directory() {
  lookup "$1" || value=$2
  require_one_line "$value"
  [[ -z $value || $value == /* ]] || fail "$1 must be an absolute path."
}

# Bitnami's users mount their volume at another path. Data that is stored in /data would then be lost with the container.
choose_directories() {
  local default_data=/data default_data_log=/datalog
  read_directory ZOO_CONF_DIR "${ZOOCFGDIR:-/conf}" && conf_dir=$value
  if ! lookup ZOO_DATA_DIR && { [[ -e $bitnami_data/version-2 ]] || grep -qs "^dataDir=$bitnami_data" "$conf_dir/zoo.cfg" ||
    grep -qsE '^([^ ]+ ){4}/bitnami(/zookeeper(/data)?)? ' /proc/self/mountinfo; }; then
    [[ ! -e /data/version-2 ]] || fail "both /data and $bitnami_data are in use. Set ZOO_DATA_DIR to the one that has your data."
    default_data=$bitnami_data
  fi
  read_directory ZOO_DATA_DIR "$default_data" && data_dir=$value
  [[ $data_dir != /bitnami/* ]] || default_data_log=''
  read_directory ZOO_DATA_LOG_DIR "$default_data_log" && data_log_dir=$value
  read_directory ZOO_LOG_DIR /logs && log_dir=$value
}

require_writable() {
  mkdir -p "$1" 2>/dev/null && [[ -w $1 && (! -e $1/version-2 || -w $1/version-2) ]] && return
  fail "user $EUID cannot write to $1. Mount a writable volume there, change its owner, or run the container as its owner."
}

# write_file PATH TEXT: replaces a file atomically. Only this user can read it.
write_file() {
  local draft
  require_writable "${1%/*}"
  draft=$(mktemp "$1.XXXXXX")
  printf '%s\n' "$2" >"$draft"
  mv -f "$draft" "$1"
}

read_id() {
  id=1
  if lookup ZOO_MY_ID ZOO_SERVER_ID; then id=$value; fi
  [[ $id =~ ^[0-9]+$ ]] || fail "$variable must be a number."
  [[ -e $data_dir/myid ]] || return 0
  id=$(tr -dc 0-9 <"$data_dir/myid") || fail "user $EUID cannot read $data_dir/myid. Run the container as the file's owner."
  [[ -z $value || $value == "$id" ]] || warn "$variable is ignored, because $data_dir/myid already contains the ID $id."
}

# Succeeds if the existing zoo.cfg still contains every security setting of the variables.
has_security_settings() {
  local key file=$conf_dir/zoo.cfg
  for key in "${keys[@]}"; do
    [[ ${key^^} =~ $protection ]] || continue
    # A reconfiguration moves this address to the dynamic file.
    if [[ $key == clientPortAddress ]] && grep -q ^dynamicConfigFile= "$file"; then continue; fi
    [[ $(grep -E "^\s*(zookeeper\.)?${key}[ =:]" "$file" | tail -n 1) == "$(config_line "$key")" ]] || return 1
  done
}

# find_config_file COMMAND...: sets `config_file` to the file that the command reads, by the rules of zkServer.sh.
find_config_file() {
  local directory=$conf_dir
  config_file=zoo.cfg
  if [[ ${1##*/} == zkServer.sh ]]; then
    if [[ ${2-} == --config && $# -gt 2 ]]; then directory=$3 && shift 2; fi
    config_file=${3:-${ZOOCFG:-zoo.cfg}}
  fi
  [[ $config_file == */* ]] || config_file=$directory/$config_file
}

# Decides what to do with zoo.cfg, by comparing it with the copy of the last generated text. Sets `config` to "write", to "keep"
# if the user or a reconfiguration has edited it but the variables are the same, or to "foreign" if the variables do not apply.
choose_config() {
  local last=''
  text=$(config_text)
  [[ ! -r $conf_dir/.zoo.cfg.generated ]] || last=$(<"$conf_dir/.zoo.cfg.generated")
  if [[ $(readlink -m "$config_file") != "$(readlink -m "$conf_dir/zoo.cfg")" ]]; then
    config=foreign
  elif [[ ! -e $conf_dir/zoo.cfg || ($last && $(<"$conf_dir/zoo.cfg") == "$last") ]]; then
    config='write'
  elif [[ $text == "$last" ]] && has_security_settings; then
    config=keep
  else
    config=foreign
  fi
}

# is_unsafe_to_ignore NAME
is_unsafe_to_ignore() {
  local off='^(no|false|0|none)$'
  case ${1^^} in
    ZOO_CFG_EXTRA | ZOO_CFG_EXTRA_FILE) lookup ZOO_CFG_EXTRA && [[ ${value^^} =~ $protection ]] ;;
    ZOOKEEPER_SERVERS) true ;; # Without Confluent's list of servers, each member of an ensemble would run standalone.
    *ANONYMOUS* | *SKIP* | *PLAINTEXT*) [[ ${given[$1],,} =~ $off ]] ;; # These ask for protection when they are off.
    *) [[ ${1^^} =~ $protection && ! ${given[$1],,} =~ $off ]] ;;
  esac
}

report_unapplied_variables() {
  local name cause refused=0
  for name in "${!given[@]}"; do
    case ${used[$name]-}/$config in
      always/* | generated/write | generated/keep) continue ;;
      generated/foreign) cause="$config_file was mounted or edited, and it takes precedence. Move the setting to that file" ;;
      *) cause="it is not supported, or its feature is not enabled. See the manual page container.md" ;;
    esac
    if is_unsafe_to_ignore "$name"; then
      printf 'Error: %s cannot be applied, because %s.\n' "$name" "$cause" >&2
      refused=1
    else
      warn "$name is ignored, because $cause."
    fi
  done
  [[ $refused == 0 ]] || fail "it would be unsafe to ignore the variables above. Correct or remove them."
}

write_files() {
  [[ -e $data_dir/myid ]] || write_file "$data_dir/myid" "$id"
  [[ $config != foreign ]] || return 0
  [[ -z $server_jaas ]] || write_file "$conf_dir/zkServer.jaas" "$server_jaas"
  if [[ $client_jaas ]]; then write_file "$conf_dir/zkCli.jaas" "$client_jaas"; else rm -f "$conf_dir/zkCli.jaas"; fi
  [[ $config == write ]] || return 0
  rm -f "$conf_dir/zoo.cfg" # If the container is killed in between, the next start must not mistake it for the user's.
  write_file "$conf_dir/.zoo.cfg.generated" "$text"
  write_file "$conf_dir/zoo.cfg" "$text"
}

[[ $# -gt 0 ]] || set -- zkServer.sh start-foreground
read_environment
choose_directories
if [[ ${1##*/} == zkServer.sh ]]; then
  directories=("$data_dir" ${data_log_dir:+"$data_log_dir"})
  if [[ $EUID == 0 ]]; then
    mkdir -p "${directories[@]}" "$log_dir"
    chown -R zookeeper "${directories[@]}" "$log_dir"
    exec setpriv --reuid zookeeper --regid zookeeper --init-groups "$0" "$@"
  fi
  for each in "${directories[@]}"; do require_writable "$each"; done
fi
read_id
read_java_options
for each in ZOOKEEPER_HOME ZOO_LOG_FILE ZOO_DATADIR_AUTOCREATE_DISABLE; do used[$each]=always; done

scope=generated
add_basic_settings
add_members
add_encryption
add_authentication
map admin.serverAddress ZOO_ADMIN_SERVER_ADDRESS
add_extra_settings
add_missing_client_port
require_consistent_java_options
find_config_file "$@"
choose_config
report_unapplied_variables
write_files

export ZOOCFGDIR=$conf_dir ZOO_CONF_DIR=$conf_dir ZOO_DATA_DIR=$data_dir ZOO_DATA_LOG_DIR=$data_log_dir ZOO_LOG_DIR=$log_dir
# The server reads its passwords from the files. Another command may run this script again, and would need the variables.
hidden=()
for each in "${!given[@]}"; do
  [[ ${1##*/} != zkServer.sh || ! ${each^^} =~ PASSWORD|DIGEST ]] || hidden+=(-u "$each")
done
exec env "${hidden[@]}" "$@"

# The modules of the core, by group, each after those that it depends on. Each folder declares itself with zk_module().
set(modules
  common/base common/sasl common/jute common/trace common/config
  protocol/tree protocol/storage protocol/election protocol/zab protocol/admin protocol/client protocol/server
  znodes/acts znodes/writes znodes/scheduling znodes/subtrees znodes/queries
  znodes/plan znodes/formats znodes/codecs znodes/summary
  znodes/matching znodes/syntax znodes/lines znodes/values znodes/undo znodes/tracking
  runtime/ensemble runtime/lab runtime/net runtime/host runtime/control runtime/local runtime/launch
  tools/health tools/shell tools/inspect tools/explain tools/examine tools/faultsearch tools/monitor tools/load
  tools/yaml tools/project
  simulation/sim simulation/recording simulation/lesson
  vivarium)
if(VIV_LIBRARY_ONLY)
  list(FILTER modules EXCLUDE REGEX "^(znodes|tools|simulation)/|/launch$")
endif()
foreach(module IN LISTS modules)
  add_subdirectory(${module})
endforeach()

# The undo history, the logs of operations, and unsaved edits.
zk_module(undo
  SOURCES change.cpp change_list.cpp confidential.cpp draft_store.cpp earlier_formats.cpp history.cpp history_copy.cpp
          history_encryption.cpp key_ring.cpp known_versions.cpp operation.cpp record_file.cpp records.cpp recovery.cpp reversal.cpp shared_log.cpp
  DEPENDS plan storage summary values
  EXTERNAL OpenSSL::Crypto)

# The undo history and the log of bulk operations, on disk.
zk_module(undo
  SOURCES confidential.cpp draft_store.cpp history.cpp history_copy.cpp history_encryption.cpp key_ring.cpp operation.cpp
          record_file.cpp recovery.cpp reversal.cpp shared_log.cpp
  DEPENDS plan storage summary values
  EXTERNAL OpenSSL::Crypto)

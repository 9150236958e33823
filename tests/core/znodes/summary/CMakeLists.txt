zk_test(summary SOURCES dubbo_url_test.cpp escaped_secrets_test.cpp recorded_test.cpp secret_notations_test.cpp structures_test.cpp summarise_test.cpp DEPENDS summary)

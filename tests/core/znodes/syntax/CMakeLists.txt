zk_test(syntax SOURCES check_test.cpp structured_text_test.cpp DEPENDS syntax)

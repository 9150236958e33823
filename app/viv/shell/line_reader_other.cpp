// Systems without libedit: their terminals edit lines themselves.
#include "viv/shell/line_reader.h"

namespace zk::viv {

std::unique_ptr<LineReader> makeTerminalReader(Completer, std::string) {
    return makePlainReader();
}

} // namespace zk::viv

#include "ensemble/examiner.h"

namespace zk::ensemble {

std::string_view name(Step step) {
    switch (step) {
    case Step::Tunnel: return "tunnel";
    case Step::Name: return "name";
    case Step::Tcp: return "TCP";
    case Step::Tls: return "TLS";
    case Step::Word: return "four-letter word";
    case Step::Session: return "session";
    case Step::Authentication: return "authentication";
    case Step::Read: return "first read";
    }
    return "unknown";
}

} // namespace zk::ensemble

#include "viv/server/service.h"

namespace zk::viv {

namespace {

Error onWindowsOnly() {
    return {boost::system::errc::make_error_code(boost::system::errc::not_supported),
            Core::tr("This command is only supported on Windows. With systemd, save the zoo.cfg as "
                     "/etc/vivarium/main.cfg and run: systemctl enable --now viv@main")};
}

} // namespace

Result<void> installService(const Service&) {
    return onWindowsOnly();
}
std::vector<Sentence> accessWarnings(const Service&) {
    return {};
}
Result<void> removeService(const std::string&) {
    return onWindowsOnly();
}
Result<int> runAsService(const std::function<int(const Report&)>&) {
    return onWindowsOnly();
}

} // namespace zk::viv

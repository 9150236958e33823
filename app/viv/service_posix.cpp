#include "service.h"

namespace zk::viv {

namespace {

Error onWindowsOnly() {
    return {
        boost::system::errc::make_error_code(boost::system::errc::not_supported),
        Core::tr("This is for services of Windows. With systemd, put the zoo.cfg at /etc/vivarium/main.cfg "
                 "and say: systemctl enable --now viv@main")};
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

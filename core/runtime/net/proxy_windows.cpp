// Proxy auto-configuration (PAC) scripts are not run, because they apply to web URLs.
#include "net/proxy.h"

#include <windows.h>

namespace zk::net {

namespace {

constexpr const char* kInternetSettings = R"(Software\Microsoft\Windows\CurrentVersion\Internet Settings)";

bool readSetting(const char* name, DWORD kind, void* into, DWORD& size) {
    return RegGetValueA(HKEY_CURRENT_USER, kInternetSettings, name, kind, nullptr, into, &size) ==
           ERROR_SUCCESS;
}

std::string textSetting(const char* name) {
    DWORD size = 0;
    if (!readSetting(name, RRF_RT_REG_SZ, nullptr, size)) return {};
    std::string text(size, '\0');
    return readSetting(name, RRF_RT_REG_SZ, text.data(), size) ? text.c_str() : "";
}

} // namespace

ProxySettings systemProxies() {
    DWORD enabled = 0, size = sizeof enabled;
    if (!readSetting("ProxyEnable", RRF_RT_REG_DWORD, &enabled, size) || enabled == 0) return {};
    return {textSetting("ProxyServer"), textSetting("ProxyOverride")};
}

} // namespace zk::net

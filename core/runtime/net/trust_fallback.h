// Chooses a file of certificate authorities if OpenSSL's built-in paths do not exist. Those paths come from
// the machine that built OpenSSL. They are missing on a Mac without Homebrew, for example, or when a Debian
// build runs on Fedora.
#pragma once

#include <algorithm>
#include <functional>
#include <initializer_list>

namespace zk::net {

// Returns the path of the system's file, or null if a built-in path exists or no file is found. The function
// may be called on any thread.
inline const char* fallbackTrustFile(std::initializer_list<const char*> builtIn,
                                     const std::function<bool(const char* path)>& exists) {
    if (std::ranges::any_of(builtIn, exists)) return nullptr;
    for (const char* file : {"/etc/ssl/cert.pem", "/etc/pki/tls/certs/ca-bundle.crt",
                             "/etc/ssl/certs/ca-certificates.crt", "/etc/ssl/ca-bundle.pem"})
        if (exists(file)) return file;
    return nullptr;
}

} // namespace zk::net

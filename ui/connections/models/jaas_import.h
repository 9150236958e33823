// Reads a JAAS file for the Connect dialog, which copies the login of one section into its fields.
#pragma once

#include "config/client_settings.h"

#include <string>
#include <vector>

namespace viv {

// A file with more sections than this is rejected.
inline constexpr std::size_t kJaasSectionLimit = 64;

struct JaasImport {
    struct Section {
        std::string name;
        zk::Result<zk::config::ClientJaas> login; // Holds an error if a client cannot use the section.
    };
    std::vector<Section> sections; // This list is never empty.
    // The index of the section "Client", or else of the first section that a client can use, or else 0.
    std::size_t suggested = 0;
};

// Fails if the file cannot be read or parsed, or has no sections. It blocks, and may be called on any thread.
zk::Result<JaasImport> importJaas(const std::string& file);

} // namespace viv

#include "ensemble/lab_clients.h"

#include "base/address.h"
#include "base/bytes.h"
#include "base/characters.h"

#include <algorithm>
#include <filesystem>

namespace zk::ensemble {

std::string quotedForWindows(const std::string& text) {
    std::string quoted = "\"";
    std::size_t backslashes = 0; // They are special only before a quotation mark.
    for (const char c : text) {
        if (c == '"') quoted += std::string(backslashes + 1, '\\');
        quoted += c;
        backslashes = c == '\\' ? backslashes + 1 : 0;
    }
    return quoted + std::string(backslashes, '\\') + '"';
}

std::string commandWord(const std::string& text) {
    const auto isSafe = [](char c) {
        return isLetterOrDigit(c) || std::string_view("-_./:,=+").find(c) != std::string_view::npos;
    };
    if (!text.empty() && std::ranges::all_of(text, isSafe)) return text;
    if (std::filesystem::path::preferred_separator == '\\') return quotedForWindows(text);

    // Double quotes also work in an IDE.
    if (text.find_first_of("\"$`\\!") == std::string::npos) return '"' + text + '"';
    std::string word = "'";
    for (const char c : text)
        word += c == '\'' ? std::string("'\\''") : std::string(1, c);
    return word + "'";
}

namespace {

std::string pythonString(std::string_view text) {
    std::string literal = "\"";
    for (const char c : text) {
        if (c == '"' || c == '\\') literal += '\\';
        if (static_cast<unsigned char>(c) < ' ')
            literal += "\\x" + toHex(std::string_view(&c, 1));
        else
            literal += c;
    }
    return literal + '"';
}

std::string shellCommand(const EnsembleView& lab, const LabUserFiles& files) {
    std::string command = "viv shell -server " + commandWord(lab.connectString);
    if (lab.clientTls)
        command += " --trust " + commandWord(files.trustStore) + " --cert " + commandWord(files.keyStore);
    if (lab.clientSasl) command += " --jaas " + commandWord(files.jaas);
    return command;
}

std::string jvmOptions(const EnsembleView& lab, const LabUserFiles& files) {
    std::string options;
    const auto define = [&](const std::string& name, const std::string& value) {
        options += (options.empty() ? "" : " ") + commandWord("-D" + name + "=" + value);
    };

    if (lab.clientTls) {
        define("zookeeper.client.secure", "true");
        define("zookeeper.clientCnxnSocket", "org.apache.zookeeper.ClientCnxnSocketNetty");
        define("zookeeper.ssl.trustStore.location", files.trustStore);
        define("zookeeper.ssl.keyStore.location", files.keyStore);
    }
    if (lab.clientSasl) {
        define("java.security.auth.login.config", files.jaas);
        define("zookeeper.fips-mode", "false"); // Otherwise clients from 3.9.4 on refuse DIGEST-MD5.
    }
    return options;
}

std::string kazooProgram(const EnsembleView& lab, const LabUserFiles& files, std::string_view user) {
    std::string program = lab.clientSasl ? "from pathlib import Path\n" : "";
    program += "from kazoo.client import KazooClient\n";
    program += "zk = KazooClient(\n    hosts=" + pythonString(lab.connectString) + ",\n";

    if (lab.clientTls) {
        program += "    use_ssl=True,\n";
        program += "    ca=" + pythonString(files.trustStore) + ",\n";
        program += "    certfile=" + pythonString(files.keyStore) + ",\n";
        program += "    keyfile=" + pythonString(files.keyStore) + ",\n";
    }

    if (lab.clientSasl) {
        program += "    sasl_options={  # Requires the package pure-sasl.\n";
        program += "        \"mechanism\": \"DIGEST-MD5\",\n";
        program += "        \"username\": " + pythonString(user) + ",\n";
        program += "        \"password\": Path(" + pythonString(files.password) + ").read_text().strip(),\n";
        program += "    },\n";
    }
    return program + ")\nzk.start()";
}

std::string connectStringAt(const EnsembleView& lab, const std::string& host) {
    std::string text;
    for (const ServerView& server : lab.servers)
        if (!server.inferred || lab.hostExited) // Skips the servers that a client has added.
            text += (text.empty() ? "" : ",") + hostAndPort(host, server.clientPort);
    return text;
}

// YAML's quoted strings have the same escapes as Python's. Compose also expands variables.
std::string composeString(std::string_view text) {
    std::string literal;
    for (const char c : pythonString(text))
        literal += c == '$' ? std::string("$$") : std::string(1, c);
    return literal;
}

// Returns the lines with which a container reaches a lab that listens on the loopback address or on all.
std::string composeNetwork(const EnsembleView& lab, ContainerEngine engine) {
    const std::string& address = lab.setup.listenAddress;
    if (engine == ContainerEngine::VirtualMachine) { // It defines kDockerHost, and may reject host-gateway.
        if (!address.empty() || !lab.clientTls) return {};
        return "    # The certificate covers this host name only if the lab admits containers (--listen).\n";
    }

    if (address.empty()) return "    network_mode: host  # The lab admits only clients on this machine.\n";
    if (!isWildcard(address)) return {};
    return "    extra_hosts:\n      - \"" + std::string(kDockerHost) + ":host-gateway\"\n";
}

std::string composeFile(const EnsembleView& lab, const LabUserFiles& files, ContainerEngine engine) {
    const std::string& address = lab.setup.listenAddress;
    const bool usesGateway =
        address.empty() ? engine == ContainerEngine::VirtualMachine : isWildcard(address);
    std::string text = "services:\n  app:\n" + composeNetwork(lab, engine);
    text += "    environment:\n      " + std::string(kConnectVariable) + ": " +
            composeString(usesGateway ? connectStringAt(lab, kDockerHost) : lab.connectString);
    if (!lab.clientTls && !lab.clientSasl) return text;

    const auto mounted = [](const std::string& path) { return "/run/lab" + path.substr(path.rfind('/')); };
    LabUserFiles inside = files;
    std::string volumes;
    for (std::string* const path : {&inside.trustStore, &inside.keyStore, &inside.jaas, &inside.password}) {
        if (path->empty()) continue;
        volumes += "\n      - {type: bind, read_only: true, source: " + composeString(*path) +
                   ", target: " + mounted(*path) + "}";
        *path = mounted(*path);
    }

    return text + "\n      JAVA_TOOL_OPTIONS: " + composeString(jvmOptions(lab, inside)) +
           "\n    volumes:  # Only root and your own user ID can read these files." + volumes;
}

} // namespace

LabUserFiles userFilesIn(const std::string& directory, std::string_view user) {
    const std::string stem = directory + "/" + std::string(user);
    return {directory + "/ca.pem", stem + ".pem", stem + ".jaas", stem + ".password"};
}

LabUserFiles userFiles(const EnsembleView& lab, std::string_view user) {
    LabUserFiles files = userFilesIn(lab.credentialsDirectory, user);
    if (!lab.clientTls) files.trustStore = files.keyStore = "";
    if (!lab.clientSasl) files.jaas = files.password = "";
    return files;
}

std::vector<std::string> remoteConnectStrings(const EnsembleView& lab) {
    std::vector<std::string> all;
    all.reserve(lab.setup.remoteHosts.size());
    for (const std::string& host : lab.setup.remoteHosts)
        all.push_back(connectStringAt(lab, host));
    return all;
}

LabClientSettings clientSettings(const EnsembleView& lab, std::string_view user, ContainerEngine engine) {
    const LabUserFiles files = userFiles(lab, user);
    return {shellCommand(lab, files), jvmOptions(lab, files), kazooProgram(lab, files, user),
            composeFile(lab, files, engine)};
}

} // namespace zk::ensemble

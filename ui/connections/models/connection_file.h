// Reads and writes files of connections. The console writes its own JSON format, which contains no secrets,
// and also reads the files of PrettyZoo and ZooInspector. The format is described in formats.md.
//
// A file is untrusted input: reading it opens no file that it names, and no connection. The functions may be
// called on any thread, and those that take a path block.
#pragma once

#include "base/result.h"
#include "ui/connections/models/connections.h"

#include <QMap>

#include <string_view>
#include <vector>

namespace viv {

// The contents of a file of connections.
struct ConnectionFile {
    struct Entry {
        Connection connection;                  // It has a name, but no ID.
        QMap<QString, QString> digestPasswords; // The keys are user names.
        QString sshPassword;
        QString problem; // The reason why the entry cannot be imported, or an empty string.
        QString warning; // Describes a setting that was ignored or that weakens security.
    };

    QString program; // "Vivarium", "PrettyZoo" or "ZooInspector".
    std::vector<Entry> entries;
};

// Recognises the format by the UTF-8 text. Fails if the format is unknown, or if the file is damaged or has
// no entries or too many. An invalid entry only gets a problem. `name` identifies the file in messages.
zk::Result<ConnectionFile> parseConnectionFile(std::string_view text, const QString& name);
// Reads and parses a file. It also fails if the file is unreadable or larger than 4 MiB. PrettyZoo's
// connections get the TLS settings of the file zookeeper.properties in the same directory.
zk::Result<ConnectionFile> readConnectionFile(const QString& path);

// Returns the entry with another SSH user, and without the key file and the SSH password of the former user.
// An invalid user becomes the entry's problem. If `user` is empty or there is no tunnel, nothing changes.
ConnectionFile::Entry withSshUser(ConnectionFile::Entry entry, const QString& user);

// Returns the connections in the console's format. Paths in the home directory start with "~/".
QByteArray exportedConnections(const std::vector<Connection>& connections);

// Returns the paths at which PrettyZoo and ZooInspector store their connections. The files need not exist.
QStringList usualConnectionFiles();

} // namespace viv

// The settings of one connection, and the list of its fields. Passwords are not among them.
#pragma once

#include "ui/bridge/route.h"

#include <QStringList>
#include <QVariant>

#include <algorithm>
#include <variant>
#include <vector>

namespace viv {

struct Connection {
    enum class Kind { Development, Test, Production };

    // Identifies a saved connection, and is never shown. It is empty for an unsaved connection.
    QString id;
    QString name, group, notes; // The name is only a label, and need not be unique.
    QString hosts;              // The connect string, with the chroot.
    QStringList users;          // The digest users, in the order in which they are sent.
    Kind kind = Kind::Development;
    int colour = 0; // An index into the theme's marks.
    int timeoutSeconds = 30;
    bool readOnly = false;
    bool keepSecrets = false; // If true, the passwords are stored in the keychain.
    bool keepHistory = true;  // If false, the undo history is not written to disk.

    // The files may be in PEM, PKCS12 or JKS format.
    struct Tls {
        bool on = false;
        QString trust;            // If it is empty, the system's authorities are trusted.
        QString certificate, key; // The client's own. The key may be in the certificate's file.
        bool verifyHost = true;   // The server's certificate must name its host.
        bool operator==(const Tls&) const = default;
    };
    Tls tls;
    // The tunnel uses the system's ssh.
    struct Tunnel {
        bool on = false;
        QString host, user, keyFile; // If one is empty, ssh's own configuration applies.
        int port = 0;
        bool operator==(const Tunnel&) const = default;
    };
    Tunnel tunnel;
    // The SASL login. Only the fields of the chosen method are used, and the password is in Secrets.
    struct Sasl {
        enum class Method { None, Password, Kerberos };
        Method method = Method::None;
        QString user = {};
        QString principal = {};   // If it is empty, the default principal is used.
        QString keyTab = {};      // If it is empty, the ticket cache is used.
        QString ticketCache = {}; // If it is empty, the default cache is used.
        QString service = {};     // The servers' service name, or a principal if it contains "/" or "@".
        QString serverRealm = {};
        bool canonicalizeHost = true;
        bool operator==(const Sasl&) const = default;
    };
    Sasl sasl = {};

    // What an open tab has learned about its ensemble (see ensemble/identity.h). It is not saved.
    struct Learned {
        QStringList addresses, fingerprints; // Each address has the form "host:port".
        bool operator==(const Learned&) const = default;
    };
    Learned learned = {};
    // If an unsaved connection shows the name of a saved one with the same servers, this is that one's ID.
    QString namedAfter = {};

    // Returns the ID of the saved connection whose name and bookmarks this one has, or an empty string.
    const QString& labelId() const { return id.isEmpty() ? namedAfter : id; }

    // Parses the hosts. A tunnel that is turned off is not part of the route.
    Route route() const;

    // Returns true for a production or read-only connection.
    bool isProtected() const { return kind == Kind::Production || readOnly; }

    // Takes over the environment and the lock of `other`, each only if it is stricter.
    void raiseProtectionTo(const Connection& other) {
        kind = std::max(kind, other.kind);
        readOnly = readOnly || other.readOnly;
    }

    bool operator==(const Connection&) const = default;
};

// One stored member of a Connection. The settings file, its validation and exported files all use these.
struct ConnectionField {
    struct JsonKey {
        const char* key = nullptr; // It is null if the field is not exported under a key.
        const char* object = "";   // The nested object that contains the key, if any.
    };

    const char* key; // The key in the settings file.
    JsonKey json;
    std::variant<QString*, QStringList*, bool*, int*, Connection::Kind*, Connection::Sasl::Method*> member;
    QStringList words = {};  // The names of an enumeration's values, in their order.
    int least = 0, most = 0; // The range of a number.
    bool isPath = false;

    // Returns the member's value. That of an enumeration is one of `words`.
    QVariant value() const;
    // Sets the member. A number is clamped to its range, and an unknown word is ignored.
    void setValue(const QVariant& value) const;
};

// Returns the fields, which point into `connection`.
std::vector<ConnectionField> fieldsOf(Connection& connection);

} // namespace viv

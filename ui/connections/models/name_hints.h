// Guesses the environment of a connection from a name such as "prod-kafka". The function may be called on any
// thread.
#pragma once

#include <QString>

#include <optional>

namespace viv {

struct EnvironmentHint {
    QString group; // The name of a group for this environment, in the user's language.
    bool isProduction = false;
};

// Returns nothing if the name has no known word for an environment. Of several, production takes priority,
// except in words such as "pre-prod".
std::optional<EnvironmentHint> environmentHintOf(const QString& name);

} // namespace viv

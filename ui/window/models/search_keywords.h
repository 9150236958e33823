// Synonyms under which the command search finds commands, in addition to their titles.
#pragma once

#include <QString>

namespace viv {

// Returns the keywords of the command with this identifier, separated by spaces, or an empty string. They are
// in English and in the user's language. May be called on any thread.
QString searchKeywords(const QString& commandId);

} // namespace viv

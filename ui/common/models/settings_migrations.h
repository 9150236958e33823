// Converts the settings of earlier versions. No other code reads an earlier format of the settings.
//
// To change the format, increment Settings::kSchema, and add a step to kMigrations in the source file.
#pragma once

class QSettings;

namespace viv {

// Converts `file` to Settings::kSchema, unless it has that schema or a newer one. It does not call sync().
void migrateSettings(QSettings& file);

} // namespace viv

// English plural forms. The sources contain the plural ("Delete %Ln znodes"), and
// resources/translations/vivarium_en.ts supplies the singular.
#pragma once

namespace viv {

// Installs the English plural forms for the lifetime of the application object. Call it on the GUI thread
// before any other translator is installed, so that the others take precedence. Further calls do nothing.
void installEnglishPlurals();

} // namespace viv

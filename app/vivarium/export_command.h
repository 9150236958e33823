// These functions implement --export-course and --export-lesson. They open no window, and neither read nor
// write the user's settings. Like all command-line output, their messages are in English.
#pragma once

class QCommandLineParser;

namespace viv {

void addExportOptions(QCommandLineParser& parser);
// Selects Qt's offscreen platform if the arguments request an export and this system may have no display.
// Call it before the application object is created.
void avoidDisplayForExport(int argc, char** argv);
bool isExportRequested(const QCommandLineParser& parser);
// Runs the export. Returns the exit status: 0 on success, 1 on failure, and 2 for invalid options.
int runExport(const QCommandLineParser& parser);

} // namespace viv

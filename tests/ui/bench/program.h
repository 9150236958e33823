// Program sets up a GUI benchmark: an offscreen application with temporary settings, and a command line with
// one numeric option and --json.
#pragma once

#include "tests/ui/bench/figures.h"

#include <QApplication>
#include <QCommandLineParser>
#include <QStandardPaths>

namespace viv::test {

class Program {
  public:
    struct Number {
        const char *name, *description, *usual;
    };

    Program(int& argc, char** argv, const Number& number)
        : name_(QString::fromLatin1(number.name)), application_(argc, argv) {
        parser.addHelpOption();
        parser.addOption({name_, QString::fromLatin1(number.description), QStringLiteral("count"),
                          QString::fromLatin1(number.usual)});
        parser.addOption({QStringLiteral("json"), QStringLiteral("Print JSON.")});
    }
    // Parses the command line and returns the numeric option.
    int begin() {
        parser.process(application_);
        return parser.value(name_).toInt();
    }
    int print(const std::vector<Figure>& figures, const QString& title) const {
        return test::print(figures, title, parser.isSet(QStringLiteral("json")));
    }

    QCommandLineParser parser; // Add any further options before calling begin().

  private:
    struct Surroundings {
        Surroundings() {
            if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
            QStandardPaths::setTestModeEnabled(true);
        }
    };
    const Surroundings surroundings_; // This must be constructed before application_.
    const QString name_;
    QApplication application_;
};

} // namespace viv::test

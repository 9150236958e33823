// Home: the folder in which a portable Vivarium keeps everything: its settings, the saved connections and the
// labs.
//
// It is called vivarium-data and stands beside the program; that it is there is the sign that this copy is a
// portable one. Passwords are in no file there either: they are asked for, or stand in the system's keychain.
#pragma once

#include <QString>

namespace viv {

struct Home {
    QString settingsFile, labsFolder; // empty: the user's own places; labs lie in it as among the user's data
    QString problem;                  // why there is none where one was wanted, and what to do
};

// `program`: the folder that a person sees the program in. `portable`: it is made where it is missing.
// `wanted`: another folder instead; empty: none.
Home homeOf(const QString& program, bool portable, const QString& wanted);

// Where this program stands for who started it: outside of a macOS bundle, or of the image that it runs from.
QString programFolder();

// Returns the settings file to use if Home names none.
QString usualSettingsFile();

} // namespace viv

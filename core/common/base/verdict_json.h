// Converts a Verdict to JSON, in the form that resources/help/json.md documents for all commands.
//
// The function is inline, so that only the modules that include this header have to link Boost::json. It may
// be called on any thread.
#pragma once

#include "base/characters.h"
#include "base/verdict.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>

#include <utility>

namespace zk {

// Adds the field "assessment" to a command's result. Its value has the outcome, the summary and the
// omissions.
inline void addAssessment(boost::json::object& result, const Verdict& verdict) {
    const auto text = [](const Sentence& sentence) {
        const std::string english = sentence.english();
        return isUtf8(english) ? english : utf8FromLatin1(english); // A file name can contain any bytes.
    };

    boost::json::array omissions;
    for (const Verdict::Omission& omission : verdict.omissions())
        omissions.push_back(boost::json::object{
            {"id", omission.id}, {"message", text(omission.reason)}, {"remedy", text(omission.remedy)}});

    result["assessment"] = boost::json::object{{"outcome", name(verdict.outcome())},
                                               {"message", text(verdict.summary())},
                                               {"omissions", std::move(omissions)}};
}

} // namespace zk

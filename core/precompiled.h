// The headers that most modules use. Unity builds precompile this file, so that the headers are parsed and
// their templates are instantiated once instead of once per module. No source includes it.
#pragma once

#include "base/characters.h"
#include "base/parse.h"
#include "config/config.h"
#include "ensemble/ensemble.h"
#include "jute/txn.h"
#include "server/node.h"
#include "storage/disk.h"
#include "tree/path.h"

#include <charconv>
#include <fstream>
#include <sstream>

namespace zk::precompiled {

template <class Type>
void copyAndMove(Type& value) {
    Type copy(value);
    value = copy;
    value = Type(std::move(copy));
}

template <class... Types>
void instantiateValues() {
    (static_cast<void>(&copyAndMove<Types>), ...);
}

template <class Type>
void instantiateVector(std::vector<Type>& values) {
    values.push_back(values.front());
    values.push_back(std::move(values.back()));
    values.insert(values.end(), values.begin(), values.end());
    values.erase(values.begin());
    values.reserve(1);
    values = {values.front()};
}

// Nothing calls this function. It makes the compiler instantiate the templates that most modules need.
inline void instantiate(std::vector<std::string>& strings, std::vector<Sentence>& sentences,
                        std::map<std::string, std::string>& map, std::set<std::string>& set) {
    instantiateValues<std::vector<std::string>, std::vector<Sentence>, std::vector<jute::Acl>,
                      std::optional<std::string>, std::map<std::string, std::string>, std::set<std::string>,
                      std::function<void()>, Result<void>, Result<std::string>, Result<jute::Stat>,
                      client::Options, config::ServerConfig, ensemble::EnsembleView, trace::Event>();
    instantiateVector(strings);
    instantiateVector(sentences);
    std::ranges::sort(strings);
    map[strings.front()] = *set.insert(strings.front()).first;
}

} // namespace zk::precompiled

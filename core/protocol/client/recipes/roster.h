// Roster: the children of one znode with their data, kept up to date by watches: who is in a group, which
// instances a service has, how far each task is. kazoo's Party members are such children too.
#pragma once

#include "client/recipes/common.h"

#include <map>
#include <unordered_set>

namespace zk::client::recipes {

class Roster {
  public:
    using Members = std::map<std::string, std::string>; // name -> data
    Roster(Client& client, std::string path);

    // `changed` is told the members once all of them have been read, and again after each change; the znode
    // may be missing, then there are none, and it is waited for. Errors: the operations' own, or the session
    // is over; nothing comes after one. Changes that follow one another quickly may be told as one.
    void start(Callback<Members> changed);

  private:
    void list();
    void take(const std::vector<std::string>& names);
    void keepOnly(const std::vector<std::string>& names);
    void store(const std::string& name, const std::string& data);
    void forget(const std::string& name);
    void read(const std::string& name);
    void awaitCreation();
    void settle();
    void fail(const Error& error);

    Client& client_;
    const std::string path_;
    Callback<Members> changed_;
    Members members_;
    std::unordered_set<std::string> listed_; // The members, and the children that are being read.
    std::size_t underWay_ = 0;
    bool hasChanged_ = true; // True until the current members have been reported.
    Life life_;
    Subscription subscription_;
};

} // namespace zk::client::recipes

#include "lesson/views.h"

#include <algorithm>
#include <set>

namespace zk::lesson {

namespace {

// The subjects that occur in one step, or in several.
struct Subjects {
    bool votes = false, servers = false, logs = false, faults = false;
    bool writes = false;
    bool recipes = false; // Watches, ephemeral znodes or labels.
    std::set<std::string> clients;

    void add(const Step& step) {
        for (const Action& action : step.actions)
            std::visit([this](const auto& what) { addAction(what); }, action.what);
        for (const Condition& condition : step.until)
            addCondition(condition);
        for (const std::string& message : step.messages)
            addMessage(message);
        for (const auto& [client, label] : step.labels) {
            recipes = true;
            clients.insert(client);
        }
    }

  private:
    void addAction(const Action::OnServers& action) {
        logs = logs || action.verb == ensemble::Verb::Advance;
        faults = faults || action.verb != ensemble::Verb::Start;
        servers = true;
    }
    void addAction(const Action::OnLinks&) { faults = servers = true; }
    void addAction(const Action::ByClient& action) {
        using shell::Verb;
        const Verb verb = action.command.spec->verb;
        writes = writes || verb == Verb::Create || verb == Verb::Set || verb == Verb::Delete ||
                 verb == Verb::DeleteAll || verb == Verb::SetAcl || verb == Verb::Cp;
        recipes = recipes || action.command.has("w") || action.command.has("e") || verb == Verb::AddWatch;
        clients.insert(action.client);
    }
    void addAction(const Action::OnClient& action) {
        recipes = true;
        clients.insert(action.client);
    }
    void addMessage(std::string_view name) { (name == "VOTE" ? votes : logs) = true; }
    void addCondition(const Condition& condition) {
        switch (condition.topic) {
        case Condition::Topic::Servers: servers = true; break;
        case Condition::Topic::Votes: votes = true; break;
        case Condition::Topic::Zxids:
        case Condition::Topic::Log: logs = true; break;
        case Condition::Topic::Message: addMessage(condition.message); break;
        case Condition::Topic::Client: clients.insert(condition.client); break;
        case Condition::Topic::Time: break;
        }
    }
};

// Returns true if the lesson is about its clients, rather than about how their writes are replicated.
bool isAboutClients(const Subjects& lesson) {
    if (lesson.recipes) return true;
    if (lesson.logs) return lesson.clients.size() > 1 && !lesson.faults;
    return lesson.clients.size() > 1 || !lesson.faults;
}

View viewFor(const Step& step, bool aboutClients, View previous) {
    Subjects own;
    own.add(step);
    if (previous == View::Overview) return previous; // It shows every subject.
    const bool ofProtocol = followsProtocol(step.until) || !step.messages.empty();
    if (own.votes) return View::Votes;
    if (aboutClients && !own.clients.empty() && !ofProtocol) return View::Clients;
    if (own.logs || own.writes) return View::Logs;
    return previous == View::Clients && own.servers ? View::Votes : previous; // Clients hides the servers.
}

} // namespace

void chooseViews(Lesson& lesson, std::span<const std::optional<View>> requested) {
    Subjects whole;
    for (const Step& step : lesson.steps)
        whole.add(step);
    View previous = View::Votes;
    for (std::size_t each = 0; each < lesson.steps.size(); ++each) {
        Step& step = lesson.steps[each];
        step.view =
            requested[each] ? requested[each].value() : viewFor(step, isAboutClients(whole), previous);
        previous = step.view;
    }
}

} // namespace zk::lesson

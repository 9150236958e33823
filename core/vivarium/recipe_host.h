// RecipeHost owns one asynchronous recipe of protocol/client/recipes for a blocking class of the library. The
// recipe is created, used and destroyed only on the session's thread.
#pragma once

#include "vivarium/client_session.h"

namespace vivarium::internal {

// Returns the path if a recipe can use it. Otherwise throws BadArguments.
std::string recipePath(const std::string& path);
// Returns PARENT/NAME. Throws BadArguments if the parent is invalid, or if the name is not one path
// component.
std::string recipePath(const std::string& parent, const std::string& name);
// Returns a random ID by which a contender recognises its znode.
std::string newContenderId();

// Declare a RecipeHost as the last member, so that the recipe is destroyed before anything its callbacks use.
template <class Recipe>
struct RecipeHost {
    RecipeHost(Client& client, const std::string& znode)
        : session(ClientAccess::sessionOf(client)), path(recipePath(znode)) {}
    ~RecipeHost() {
        session->run([this](AsyncClient&) { recipe.reset(); });
    }
    RecipeHost(const RecipeHost&) = delete;
    RecipeHost& operator=(const RecipeHost&) = delete;

    // Creates the recipe. Its constructor receives the client, the path and these arguments.
    template <class... Arguments>
    void create(const Arguments&... arguments) {
        session->run(
            [&](AsyncClient& client) { recipe = std::make_shared<Recipe>(client, path, arguments...); });
    }
    // Calls `work` with the recipe on the session's thread, and returns its result.
    template <class Work>
    auto use(const Work& work) const {
        return session->run([&](AsyncClient&) { return work(*recipe); });
    }
    // Starts an operation of the recipe, and returns its value or throws its error. `start` receives the
    // recipe and a callback, and must capture by value.
    template <class T, class Start>
    T ask(const std::string& call, Start start) const {
        return session->template ask<T>(
            call, path, [this, start](AsyncClient&, Callback<T> done) { start(*recipe, std::move(done)); });
    }

    const std::shared_ptr<ClientSession> session;
    const std::string path;
    std::shared_ptr<Recipe> recipe;
};

} // namespace vivarium::internal

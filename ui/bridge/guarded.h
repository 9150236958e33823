// guarded(): a callback that may be called on any thread and runs on the GUI thread, and only while its
// receiver lives.
//
// Made on the GUI thread. The values that it is called with are moved into the event that carries them over;
// what the function has captured may be destroyed on either thread, so it captures values and `this`, never
// widgets by pointer other than the receiver's own.
#pragma once

#include <QCoreApplication>
#include <QMetaObject>
#include <QPointer>

#include <memory>
#include <tuple>
#include <type_traits>
#include <utility>

namespace viv {

// The parts of guarded() that do not depend on the function's type. Keeping them out of the template saves
// much compile time.
namespace detail {

struct Erased {
    virtual ~Erased() = default;
    virtual void run() {}
};

template <class Function>
struct ErasedFunction final : Erased {
    explicit ErasedFunction(Function&& given) : function(std::move(given)) {}
    Function function;
};

template <class Function, class... Values>
struct ErasedCall final : Erased {
    template <class... Given>
    explicit ErasedCall(Function& called, Given&&... given)
        : function(called), values(std::forward<Given>(given)...) {}
    void run() override { std::apply(function, std::move(values)); }
    Function& function;
    std::tuple<Values...> values;
};

// Both functions take ownership of their Erased argument.
struct Guard {
    Guard(QObject* receiver, Erased* owned);
    void post(Erased* call) const;

    QPointer<QObject> alive;
    std::shared_ptr<Erased> function;
};

} // namespace detail

template <class Function>
auto guarded(QObject* receiver, Function function) {
    auto* const held = new detail::ErasedFunction<Function>(std::move(function));
    return [guard = detail::Guard(receiver, held), held](auto&&... values) {
        guard.post(new detail::ErasedCall<Function, std::decay_t<decltype(values)>...>(
            held->function, std::forward<decltype(values)>(values)...));
    };
}

} // namespace viv

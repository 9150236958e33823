// The two sides of a comparison, and a pair with one value for each of them.
#pragma once

namespace zk::queries {

enum class WhichSide { Left, Right };
inline constexpr WhichSide kBothSides[] = {WhichSide::Left, WhichSide::Right};
constexpr WhichSide otherSide(WhichSide side) {
    return side == WhichSide::Left ? WhichSide::Right : WhichSide::Left;
}

template <class T>
struct PerSide {
    T left{}, right{};
    T& operator[](WhichSide side) { return side == WhichSide::Left ? left : right; }
    const T& operator[](WhichSide side) const { return side == WhichSide::Left ? left : right; }
};

} // namespace zk::queries

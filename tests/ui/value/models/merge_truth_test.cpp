// Checks merges and comparisons of generated lists against the known identities of their entries.
#include "lines/value_merge.h"
#include "tests/seeds.h"
#include "ui/value/models/line_changes.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <random>

namespace viv::test {
namespace {

// In `entry`, "@" stands for the identity, "%" for a text and "$" for a number.
struct ListFormat {
    std::string head, entry, tail;
};

const std::vector<ListFormat> kListFormats{
    {"<all>\n",
     "<lst name=\"checker\">\n<str name=\"name\">@</str>\n<str name=\"field\">%</str>\n<a/>\n"
     "<int name=\"edits\">$</int>\n</lst>\n",
     "</all>\n"},
    {"<all>\n", "<field name=\"@\" type=\"%\" size=\"$\"/>\n", "</all>\n"},
    {"<all>\n", "<dubbo:service interface=\"com.shop.@\" ref=\"%\" timeout=\"$\"/>\n", "</all>\n"},
    {"<all>\n", "<Context docBase=\"%\" path=\"/@\" size=\"$\"/>\n", "</all>\n"},
    {"<all>\n", "<origin>\n<host>@</host>\n<zone>%</zone>\n<!-- note -->\n<a/>\n<size>$</size>\n</origin>\n",
     "</all>\n"},
    {"routes:\n", "- zone: %\n  host: @\n  on: true\n\n  size: $\n", "end: 1\n"},
    {"routes:\n", "  - name: @\n    zone: %\n    on: true\n    size: $\n", "end: 1\n"},
    {"pools:\n", "  @:\n    zone: %\n    on: true\n    size: $\n", "end: 1\n"},
    {"a=1\nb=1\n", "@=%,$\n", ""},
    {"", "[@]\nzone = %\non = true\nsize = $\n\n", ""},
    {"", "[[servers]]\nhost = @\nzone = %\non = true\nsize = $\n", ""},
    {"", "server {\n  server_name @;\n  root %;\n  gzip on;\n  timeout $;\n}\n", ""},
    {"daemonize no\n", "@ % $\n", ""},
    {"[\n", "{\n  \"zone\": \"%\",\n  \"host\": \"@\",\n  \"on\": true,\n  \"size\": $\n},\n", "null\n]\n"},
    {"{\"list\": [", "{\"host\": \"@\", \"zone\": \"%\", \"size\": $}, ", "null]}"}};

struct ListEntry {
    std::string id, text;
    unsigned number = 0;
    bool operator==(const ListEntry&) const = default;
};
using EntryList = std::vector<ListEntry>;

std::string textOfList(const ListFormat& format, const EntryList& list) {
    std::string text = format.head;
    for (const ListEntry& entry : list) {
        text += format.entry;
        text.replace(text.find('@'), 1, entry.id);
        text.replace(text.find('%'), 1, entry.text);
        text.replace(text.find('$'), 1, std::to_string(entry.number));
    }
    return text + format.tail;
}

// The values repeat often, so that different entries resemble each other.
ListEntry randomListEntry(const std::string& id, std::mt19937& random) {
    const std::array<std::string, 4> texts{"product_title", "body", "north", "summary"};
    return {id, texts[random() % texts.size()], unsigned(1 + random() % 3)};
}

EntryList randomEntryList(std::mt19937& random) {
    EntryList list;
    for (const char* id : {"orders", "payment", "stock", "users", "mail", "audit"})
        list.push_back(randomListEntry(id, random));
    list.resize(2 + random() % 5);
    return list;
}

std::optional<ListEntry> entryWithId(const EntryList& list, const std::string& id) {
    const auto found = std::ranges::find(list, id, &ListEntry::id);
    return found != list.end() ? std::optional(*found) : std::nullopt;
}

// Changes, adds, replaces, moves and deletes entries.
EntryList randomlyEdited(EntryList list, std::mt19937& random) {
    const auto anywhere = [&] { return list.begin() + std::ptrdiff_t(random() % (list.size() + 1)); };
    for (auto edits = 1 + random() % 3; edits > 0 && !list.empty(); --edits) {
        const auto entry = list.begin() + std::ptrdiff_t(random() % list.size());
        const ListEntry old = *entry, fresh = randomListEntry(random() % 2 == 0 ? "price" : "rating", random);
        const bool canAdd = !entryWithId(list, fresh.id);

        const auto kind = random() % 7;
        if (kind == 0) entry->text = fresh.text;
        if (kind == 1) entry->number += fresh.number;
        if (kind == 2 && canAdd) list.insert(anywhere(), fresh);
        if (kind == 3 && canAdd) list.insert(anywhere(), {fresh.id, old.text, old.number});
        if (kind == 4 && canAdd) entry->id = fresh.id;
        if (kind >= 5) list.erase(entry);
        if (kind == 6) list.insert(anywhere(), old);
    }
    return list;
}

// Sets `merged` to the side that has changed. Returns false if both have, in different ways.
template <class T>
bool mergeTrueValue(const T& base, const T& mine, const T& theirs, T& merged) {
    merged = mine == base ? theirs : mine;
    return mine == base || theirs == base || mine == theirs;
}

// Returns the entries of the correct merge in any order, or nothing if there is a true conflict.
std::optional<EntryList> trueMergeOf(const EntryList& base, const EntryList& mine, const EntryList& theirs) {
    std::map<std::string, std::optional<ListEntry>> merged;
    for (const EntryList* list : {&base, &mine, &theirs})
        for (const ListEntry& entry : *list)
            merged[entry.id] = {};

    EntryList entries;
    for (auto& [id, entry] : merged) {
        const auto old = entryWithId(base, id), my = entryWithId(mine, id), their = entryWithId(theirs, id);
        const bool isMerged =
            mergeTrueValue(old, my, their, entry) ||
            (old && my && their && mergeTrueValue(old->text, my->text, their->text, entry->text) &&
             mergeTrueValue(old->number, my->number, their->number, entry->number));
        if (!isMerged) return {};
        if (entry) entries.push_back(*entry);
    }
    return entries;
}

TEST(MergeTruth, AMergeWithoutConflictsIsRight) {
    std::vector<int> cleanMerges(kListFormats.size());
    for (const unsigned seed : zk::test::SeedRange(15'000, 0)) {
        std::mt19937 random(seed);
        const ListFormat& format = kListFormats[seed % kListFormats.size()];
        const EntryList base = randomEntryList(random);
        const EntryList mine = randomlyEdited(base, random), theirs = randomlyEdited(base, random);
        SCOPED_TRACE("Base:\n" + textOfList(format, base) + "Mine:\n" + textOfList(format, mine) +
                     "Theirs:\n" + textOfList(format, theirs));

        const ValueMerge merge(textOfList(format, base), textOfList(format, mine),
                               textOfList(format, theirs));
        if (merge.conflicts() > 0) continue;
        if (mine != base && theirs != base && mine != theirs) ++cleanMerges[seed % kListFormats.size()];

        const std::string text = merge.text();
        std::optional<EntryList> expected = trueMergeOf(base, mine, theirs);
        ASSERT_TRUE(expected) << "A conflict was merged as:\n" << text;
        std::ranges::sort(*expected, {}, [&](const ListEntry& entry) { return text.find(entry.id); });
        ASSERT_EQ(text, textOfList(format, *expected));
    }
    if (zk::test::usesDefaultSeeds()) {
        EXPECT_GT(std::ranges::min(cleanMerges), 10) << testing::PrintToString(cleanMerges);
    }
}

TEST(MergeTruth, CompareReplacesALineOnlyWithOneOfTheSameEntry) {
    for (const unsigned seed : zk::test::SeedRange(5000, 0)) {
        std::mt19937 random(seed);
        const ListFormat& format = kListFormats[seed % kListFormats.size()];
        const EntryList before = randomEntryList(random), after = randomlyEdited(before, random);
        const auto found = LineChanges::between(documentOf(textOfList(format, before), "/a", {}),
                                                documentOf(textOfList(format, after), "/a", {}));
        if (!found || !format.entry.ends_with('\n')) continue;

        // The source's entries are offered in the destination's order.
        EntryList offered = after;
        const std::string& source = found->texts().right.revealed;
        std::ranges::sort(offered, {}, [&](const ListEntry& entry) { return source.find(entry.id); });

        const auto idAt = [&](const EntryList& list, std::size_t line) {
            return list.at((line - linesOf(format.head).size()) / linesOf(format.entry).size()).id;
        };
        for (const Change& change : found->changes()) {
            if (change.aFrom == change.aTo || change.bFrom == change.bTo) continue;
            ASSERT_EQ(idAt(before, change.aFrom), idAt(offered, change.bFrom))
                << textOfList(format, before) << textOfList(format, after);
        }
    }
}

TEST(MergeTruth, TwoAdditionsOfOneKeyAreOneChoiceThatKeepsOtherAdditions) {
    ValueMerge merge("a=1\nb=1\nc=1\n", "a=1\nprice=1\nmine=1\nb=1\nc=1\n",
                     "a=1\nb=1\nc=1\ntheirs=1\nprice=2\n");
    ASSERT_EQ(merge.conflicts(), 1U);
    EXPECT_EQ(merge.text(), "a=1\nprice=1\nmine=1\nb=1\nc=1\ntheirs=1\n");
    merge.choose(0, Side::Theirs);
    EXPECT_EQ(merge.text(), "a=1\nmine=1\nb=1\nc=1\ntheirs=1\nprice=2\n");
    merge.choose(0, Side::MineThenTheirs);
    EXPECT_EQ(merge.text(), "a=1\nprice=1\nmine=1\nb=1\nc=1\ntheirs=1\nprice=2\n");
    EXPECT_EQ(merge.conflictLines(), (std::vector{1, 6}));
}

TEST(MergeTruth, AnEditOfTheOnlyEntryDoesNotMoveToItsReplacement) {
    for (const std::size_t index : {0U, 5U, 10U, 13U}) {
        const auto text = [index](const char* id, unsigned number) {
            return textOfList(kListFormats[index], {{id, "body", number}});
        };
        EXPECT_GT(ValueMerge(text("orders", 1), text("orders", 2), text("stock", 1)).conflicts(), 0U)
            << index;
    }
}

TEST(MergeTruth, AnAclEntryIsIdentifiedByItsSchemeAndId) {
    const std::string base = "ip:10.0.0.1 r\nworld:anyone r\n", mine = base + "ip:10.0.0.2 r\n";
    EXPECT_EQ(ValueMerge(base, mine, "ip:10.0.0.2 cdrwa\n" + base).conflicts(), 1U);
    EXPECT_EQ(ValueMerge(base, mine, "ip:10.0.0.3 cdrwa\n" + base).conflicts(), 0U);
}

} // namespace
} // namespace viv::test

// The rows of the History tab, without a window.
#include "ui/znode/models/known_versions_model.h"

#include "ui/bridge/background_task.h"

#include <gtest/gtest.h>

#include <QCoreApplication>

#include <atomic>

namespace viv::test {
namespace {

TEST(KnownVersionRows, CompareOnlyTheVersionsThatAViewRequests) {
    for (const std::size_t padding : {std::size_t{0}, BackgroundTask::kInlineBytes / 4}) {
        std::vector<KnownVersion> versions;
        for (int number = 99; number >= 0; --number) {
            const std::string text = "size: " + std::to_string(number) + std::string(padding + 2, '\n');
            versions.push_back({number, std::make_shared<const zk::Buffer>(text)});
        }

        std::atomic<int> decoded = 0;
        const ValueDecoder decode = [&decoded](const zk::Buffer& bytes, std::string_view path) {
            ++decoded;
            return documentOf(bytes, path, {});
        };
        KnownVersionsModel model(nullptr);
        const auto changeInRow = [&model](int row) {
            model.index(row, KnownVersionsModel::Change).data();
            BackgroundTask::waitForAll();
            QCoreApplication::processEvents();
            return model.index(row, KnownVersionsModel::Change).data().toString().toStdString();
        };

        for (int listing = 0; listing < 2; ++listing) {
            model.setVersions("/a", versions, decode);
            EXPECT_EQ(changeInRow(50), "size: 48 → 49");
            EXPECT_EQ(decoded, 2);
        }
    }
}

} // namespace
} // namespace viv::test

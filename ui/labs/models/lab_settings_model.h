// LabSettingsModel lists the keys of zoo.cfg that a lab's user can set, with their values, and collects the
// edits to them. The keys that already differ from their defaults come first, and then the common ones. GUI
// thread only.
#pragma once

#include "ensemble/ensemble.h"
#include "ui/common/models/table_model.h"

namespace viv {

class LabSettingsModel : public TableModel {
    Q_OBJECT

  public:
    enum Column { Key, Value, Default, ColumnCount };
    struct Setting {
        std::string key;
        QString description, defaultValue;
        QString saved, value; // The value before and after editing. An empty value stands for the default.
        bool isSecret = false;
    };

    // A secured lab manages its security settings itself, so those are omitted.
    explicit LabSettingsModel(const zk::ensemble::EnsembleView& lab, QObject* parent = nullptr);

    const Setting& at(int row) const { return all_[shown_[std::size_t(row)]]; }
    // Shows only the settings whose key or description contains this text, in any case.
    void setFilter(const QString& text);
    void setValue(int row, const QString& value);

    // Returns the edits, in the form of LabChange::settings.
    zk::ensemble::LabSettings changes() const;
    // Returns the error message for the first invalid edit, or an empty string.
    QString problem() const;

    QVariant data(const QModelIndex& index, int role) const override;

  private:
    int countRows() const override { return int(shown_.size()); }
    QStringList titles() const override { return {tr("Key"), tr("Value"), tr("Default")}; }

    std::vector<Setting> all_;
    std::vector<std::size_t> shown_; // The indexes of the settings that match the filter.
};

} // namespace viv

#include "ui/connections/models/name_hints.h"

#include "ui/connections/models/connections.h"

#include <QRegularExpression>

namespace viv {

// Chinese words need no separators. Digits may follow an English word, as in "prod2".
static bool namesEnvironment(const QString& name, const char* english, const char16_t* chinese) {
    const QString pattern =
        QStringLiteral("(?<![a-z])(%1)(?![a-z])|%2").arg(QLatin1String(english), QStringView(chinese));
    return name.contains(QRegularExpression(pattern, QRegularExpression::CaseInsensitiveOption));
}

std::optional<EnvironmentHint> environmentHintOf(const QString& name) {
    if (namesEnvironment(name, "non[-_ .]?prod(uction)?", u"非生产")) return {};
    if (namesEnvironment(name, "pre[-_ .]?prod(uction)?", u"预生产|准生产"))
        return EnvironmentHint{Connections::tr("Staging")};

    using enum Connection::Kind;
    if (namesEnvironment(name, "prod|production|prd", u"生产|线上|正式"))
        return EnvironmentHint{kindWord(Production), true};
    if (namesEnvironment(name, "staging|stage|stg|uat", u"预发"))
        return EnvironmentHint{Connections::tr("Staging")};
    if (namesEnvironment(name, "test|testing|qa|sit", u"测试")) return EnvironmentHint{kindWord(Test)};
    if (namesEnvironment(name, "dev|development", u"开发")) return EnvironmentHint{kindWord(Development)};
    return {};
}

} // namespace viv

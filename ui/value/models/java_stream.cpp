#include "ui/value/models/java_stream.h"

#include "base/bytes.h"
#include "ui/bridge/text.h"

#include <QCoreApplication>

#include <bit>
#include <map>
#include <memory>

namespace viv {
namespace {

constexpr std::string_view kMagic{"\xac\xed\x00\x05", 4};
constexpr std::int32_t kFirstHandle = 0x7e0000;
enum Tag : unsigned char {
    Null = 0x70,
    Reference,
    ClassDesc,
    Object,
    String,
    Array,
    Class,
    BlockData,
    EndBlockData,
    Reset,
    BlockDataLong,
    Exception,
    LongString,
    ProxyClassDesc,
    Enum,
};
enum Flag : unsigned char { WriteMethod = 1, Serializable = 2, Externalizable = 4, BlockDataFlag = 8 };
constexpr int kShownElements = 100;

struct JavaText {
    Q_DECLARE_TR_FUNCTIONS(Java)
};

struct Field {
    char type = 0;
    QString name;
};
struct Description {
    QString name;
    unsigned char flags = 0;
    std::vector<Field> fields;
    std::shared_ptr<Description> super;
};
using DescriptionPtr = std::shared_ptr<Description>;
struct Stop {
    QString why;
};

class Reader {
  public:
    explicit Reader(std::string_view bytes) : bytes_(bytes) {}

    JavaOutline run() {
        try {
            if (!isJavaStream(bytes_))
                throw Stop{JavaText::tr("The value is not a Java serialization stream.")};
            at_ = kMagic.size();
            while (at_ < bytes_.size())
                content(0, {});
        } catch (const Stop& stop) {
            outline_.problem = stop.why;
        }
        return std::move(outline_);
    }

  private:
    struct Deeper { // counts how far the stream is nested
        explicit Deeper(Reader& reader) : depth(reader.nested_) {
            if (++depth > kOutlineDepth)
                throw Stop{QCoreApplication::translate("Java", "The value is nested too deeply.")};
        }
        ~Deeper() { --depth; }
        int& depth;
    };

    std::string_view take(std::size_t count) {
        if (bytes_.size() - at_ < count) throw Stop{JavaText::tr("The data ends unexpectedly.")};
        at_ += count;
        return bytes_.substr(at_ - count, count);
    }
    template <class Integer>
    Integer number() {
        return zk::loadBigEndian<Integer>(take(sizeof(Integer)).data());
    }
    unsigned char byte() { return number<std::uint8_t>(); }
    QString utf() { return fromUtf8(take(number<std::uint16_t>())); }

    void say(int depth, const QString& text) {
        if (outline_.lines.size() >= kOutlineLines)
            throw Stop{JavaText::tr("The outline has reached its line limit.")};
        outline_.lines.push_back({depth, text});
    }
    static QString labelled(const QString& label, const QString& text) {
        return label.isEmpty() ? text : QStringLiteral("%1 = %2").arg(label, text);
    }
    void remember(const QString& what, DescriptionPtr description = nullptr) {
        handles_.push_back({what, std::move(description)});
    }
    struct Handle {
        QString what;
        DescriptionPtr description;
    };
    const Handle& referred() {
        const std::int64_t index = std::int64_t(number<std::int32_t>()) - kFirstHandle;
        if (index < 0 || index >= std::int64_t(handles_.size()))
            throw Stop{JavaText::tr("The stream refers to an object that it does not contain.")};
        return handles_[std::size_t(index)];
    }

    void content(int depth, const QString& label) { content(byte(), depth, label); }

    void content(unsigned char tag, int depth, const QString& label) {
        const Deeper deeper(*this);
        switch (tag) {
        case Null: return say(depth, labelled(label, QStringLiteral("null")));
        case Reference:
            return say(depth, labelled(label, JavaText::tr("the same %1 as above").arg(referred().what)));
        case ClassDesc:
        case ProxyClassDesc:
            return say(depth, labelled(label, JavaText::tr("class %1").arg(description(tag)->name)));
        case Class: {
            const DescriptionPtr of = description();
            remember(of ? of->name : QString());
            return say(depth, labelled(label, JavaText::tr("class %1").arg(of ? of->name : QString())));
        }
        case String: return string(utf(), depth, label);
        case LongString: {
            const auto length = number<std::uint64_t>();
            if (length > bytes_.size()) throw Stop{JavaText::tr("The data ends unexpectedly.")};
            return string(fromUtf8(take(std::size_t(length))), depth, label);
        }
        case Object: return object(depth, label);
        case Array: return array(depth, label);
        case Enum: return enumerator(depth, label);
        case BlockData: return block(byte(), depth, label);
        case BlockDataLong: {
            const auto length = number<std::int32_t>();
            if (length < 0) throw Stop{JavaText::tr("The stream contains a negative length.")};
            return block(std::size_t(length), depth, label);
        }
        case Reset: handles_.clear(); return;
        case Exception:
            throw Stop{
                JavaText::tr("The stream ends with an exception that was thrown during serialization.")};
        default: throw Stop{JavaText::tr("Unknown type code at byte %1.").arg(at_ - 1)};
        }
    }

    void string(const QString& text, int depth, const QString& label) {
        remember(QStringLiteral("String"));
        constexpr int kShown = 200;
        say(depth,
            labelled(label, QStringLiteral("\u201c%1\u201d")
                                .arg(text.size() > kShown ? text.left(kShown) + QChar(0x2026) : text)));
    }
    void block(std::size_t length, int depth, const QString& label) {
        take(length);
        say(depth, labelled(label, JavaText::tr("%Ln bytes of custom data", nullptr, int(length))));
    }
    void enumerator(int depth, const QString& label) {
        const DescriptionPtr of = description();
        remember(of ? of->name : QString());
        say(depth, labelled(label, of ? of->name : QStringLiteral("null")));
        content(depth + 1, JavaText::tr("constant"));
    }

    DescriptionPtr description() { return description(byte()); }
    DescriptionPtr description(unsigned char tag) {
        const Deeper deeper(*this);
        if (tag == Null) return nullptr;
        if (tag == Reference) {
            const Handle& handle = referred();
            if (!handle.description)
                throw Stop{JavaText::tr("The stream contains an invalid class reference.")};
            return handle.description;
        }
        auto made = std::make_shared<Description>();
        if (tag == ProxyClassDesc) {
            made->name = JavaText::tr("proxy class");
            made->flags = Serializable;
            remember(made->name, made);
            const auto count = number<std::int32_t>();
            for (std::int32_t i = 0; i < count; ++i)
                utf();
        } else if (tag == ClassDesc) {
            made->name = utf();
            take(8); // the version of the class
            remember(made->name, made);
            made->flags = byte();
            const auto count = number<std::uint16_t>();
            for (int i = 0; i < count; ++i) {
                Field field{char(byte()), utf()};
                if (field.type == '[' || field.type == 'L') quietly([this] { content(0, {}); });
                made->fields.push_back(std::move(field));
            }
        } else
            throw Stop{JavaText::tr("Expected a class descriptor at byte %1.").arg(at_ - 1)};
        quietly([this] { annotation(0); });
        made->super = description();
        return made;
    }
    // Reads without saying anything.
    template <class Function>
    void quietly(Function read) {
        const std::size_t before = outline_.lines.size();
        read();
        outline_.lines.resize(before);
    }
    void annotation(int depth) {
        for (unsigned char tag = byte(); tag != EndBlockData; tag = byte())
            content(tag, depth, {});
    }

    void object(int depth, const QString& label) {
        const DescriptionPtr of = description();
        if (!of) throw Stop{JavaText::tr("An object has no class descriptor.")};
        remember(of->name);
        say(depth, labelled(label, of->name));
        std::vector<DescriptionPtr> chain; // its own class last
        for (DescriptionPtr each = of; each; each = each->super) {
            chain.insert(chain.begin(), each);
            if (chain.size() > std::size_t(kOutlineDepth))
                throw Stop{JavaText::tr("The value is nested too deeply.")};
        }
        for (const DescriptionPtr& each : chain) {
            if (each->flags & Externalizable) {
                if (!(each->flags & BlockDataFlag))
                    throw Stop{
                        JavaText::tr(
                            "%1 uses a custom serialization format that only the class itself can read.")
                            .arg(each->name)};
                annotation(depth + 1);
                continue;
            }
            for (const Field& field : each->fields)
                value(field.type, depth + 1, field.name);
            if (each->flags & WriteMethod) annotation(depth + 1);
        }
    }
    void array(int depth, const QString& label) {
        const DescriptionPtr of = description();
        if (!of || of->name.size() < 2) throw Stop{JavaText::tr("An array has no class descriptor.")};
        remember(of->name);
        const auto count = number<std::int32_t>();
        if (count < 0) throw Stop{JavaText::tr("The stream contains a negative length.")};
        const char type = of->name.at(1).toLatin1();
        say(depth, labelled(label, JavaText::tr("%1 with %Ln elements", nullptr, count).arg(of->name)));
        for (std::int32_t i = 0; i < count; ++i) {
            const QString index = QString::number(i);
            if (i < kShownElements)
                value(type, depth + 1, index);
            else
                quietly([&] { value(type, depth + 1, index); });
        }
        if (count > kShownElements) say(depth + 1, JavaText::tr("and %1 more").arg(count - kShownElements));
    }

    void value(char type, int depth, const QString& label) {
        switch (type) {
        case 'B': return say(depth, labelled(label, QString::number(number<std::int8_t>())));
        case 'C': return say(depth, labelled(label, QChar(number<std::uint16_t>())));
        case 'D':
            return say(depth, labelled(label, QString::number(std::bit_cast<double>(number<std::uint64_t>()),
                                                              'g', 17)));
        case 'F':
            return say(depth,
                       labelled(label, QString::number(double(std::bit_cast<float>(number<std::uint32_t>())),
                                                       'g', 9)));
        case 'I': return say(depth, labelled(label, QString::number(number<std::int32_t>())));
        case 'J': return say(depth, labelled(label, QString::number(number<std::int64_t>())));
        case 'S': return say(depth, labelled(label, QString::number(number<std::int16_t>())));
        case 'Z':
            return say(depth, labelled(label, byte() ? QStringLiteral("true") : QStringLiteral("false")));
        case '[':
        case 'L': return content(depth, label);
        default: throw Stop{JavaText::tr("Unknown field type “%1”.").arg(QLatin1Char(type))};
        }
    }

    const std::string_view bytes_;
    std::size_t at_ = 0;
    int nested_ = 0;
    std::vector<Handle> handles_;
    JavaOutline outline_;
};

} // namespace

bool isJavaStream(std::string_view bytes) {
    return bytes.size() > kMagic.size() && bytes.starts_with(kMagic);
}

JavaOutline outlineOf(std::string_view bytes) {
    return Reader(bytes).run();
}

} // namespace viv

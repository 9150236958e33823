#include "zab/packet.h"

namespace zk::zab {

void appendPacket(std::string& out, jute::PacketType type, Zxid zxid, std::optional<std::string_view> data) {
    jute::Writer writer(out);
    writer.i32(static_cast<std::int32_t>(type));
    writer.i64(zxid.value);
    writer.buffer(data);
    writer.i32(-1);
}

void tellOf(Output& output, const trace::PacketSent& packet, const trace::Tracer& tracer) {
    if (packet.type != jute::PacketType::Ping && tracer.tells(packet)) output.packets.push_back(packet);
}

void tellOf(const trace::PacketReceived& packet, trace::Tracer& tracer) {
    if (packet.type != jute::PacketType::Ping) tracer.tell(packet);
}

} // namespace zk::zab

# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "ZooKeeper Watches"; DataTree (setWatches).
title: {en: Watches after a reconnection, zh: 重新连接后的监听}
group: {en: Reference, zh: 参考}
about:
  en: What a client learns about the changes that happened while it was disconnected.
  zh: 对于断线期间发生的变化，客户端能得知多少。
servers: 3
steps:
  - title: {en: Client B sets two watches, zh: 客户端 B 设置两个监听}
    text:
      en: >-
        Client B watches the value of /config. It also watches /alarm, which does not exist. In this lesson,
        it can connect only to server 1.
      zh: 客户端 B 监听 /config 的值，同时监听尚不存在的 /alarm。在本课中，它只能连接服务器 1。
    show: clients
    do: [start all, "A@2: create /config old", "B@1: get -w /config", "B: stat -w /alarm"]
    until: [B receives old, B receives does not exist]
  - title: {en: Client B is disconnected, zh: 客户端 B 断线}
    text:
      en: >-
        The server of client B crashes. The client keeps its session as long as it reconnects before the
        session times out, but it receives no notifications while it is disconnected.
      zh: 客户端 B 连接的服务器崩溃了。只要在会话超时之前重新连上，会话就仍然有效，但断线期间收不到任何通知。
    show: clients
    do: crash 1
    until: B receives Disconnected
    slower: 300
  - title: {en: Changes in the meantime, zh: 断线期间的变化}
    text:
      en: Meanwhile, client A changes /config. It also creates /alarm and deletes it again.
      zh: 在此期间，客户端 A 修改了 /config，还创建了 /alarm，随后又将其删除。
    show: clients
    do: ["A: set /config new", "A: create /alarm", "A: delete /alarm"]
    until: [A receives Created /alarm, B receives nothing]
    question:
      ask:
        en: Client B reconnects. For which znodes is it notified?
        zh: 客户端 B 重新连接后，会收到哪些节点的通知？
      answers:
        - {en: Both, zh: 两个都会}
        - {en: Only /config, zh: 只有 /config}
        - {en: Only /alarm, zh: 只有 /alarm}
        - {en: Neither, zh: 都不会}
      right: 2
      why:
        en: >-
          The client sends its watches and the last zxid that it saw. The server finds that /config is newer,
          but /alarm is absent, just as before.
        zh: 客户端会发送自己的监听和见过的最后一个 zxid。服务器发现 /config 在那之后被修改过，而 /alarm 和原来一样不存在。
  - title: {en: Client B reconnects, zh: 客户端 B 重新连接}
    text:
      en: >-
        Server 1 restarts. The client library reconnects and restores the watches automatically, so client B
        receives NodeDataChanged for /config. It never learns that /alarm existed for a moment.
      zh: 服务器 1 重启。客户端库自动重新连接并恢复监听，于是客户端 B 收到 /config 的 NodeDataChanged。但它永远不会知道 /alarm 曾经短暂存在过。
    show: clients
    do: start 1
    until: [B receives SyncConnected, B receives NodeDataChanged /config]
    within: 60 s
end: all serve

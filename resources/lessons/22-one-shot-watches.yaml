# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "ZooKeeper Watches" and "Persistent, Recursive Watches".
title: {en: How a watch works, zh: 监听的工作方式}
group: {en: Znodes and watches, zh: 节点与监听}
about:
  en: How a client learns that a znode has changed, with standard and with persistent watches.
  zh: 客户端如何通过普通监听和持久监听得知节点发生了变化。
servers: 3
steps:
  - title: {en: Client B sets a watch, zh: 客户端 B 设置监听}
    text:
      en: >-
        A watch is a request to be notified when a znode changes, so that the client does not have to poll.
        Client B reads /config with the option -w, which also sets a watch on it.
      zh: 监听 (watch) 就是请求服务器在节点变化时发来通知，这样客户端就不必轮询。客户端 B 读取 /config 时加上 -w 选项，同时设置了监听。
    show: clients
    do: [start all, "A@1: create /config red", "B@3: get -w /config"]
    until: B receives red
    labels:
      B: {en: has read red, zh: 读到 red}
  - title: {en: The watch fires, zh: 监听触发}
    text:
      en: >-
        Client A changes the value to green. The watch fires, and client B receives the notification
        NodeDataChanged. The notification contains the path, but not the new value.
      zh: 客户端 A 把值改为 green。监听被触发，客户端 B 收到 NodeDataChanged 通知。通知中只有路径，没有新的值。
    show: clients
    do: "A: set /config green"
    until: B receives NodeDataChanged /config
    labels:
      B: {en: notified, zh: 收到通知}
    question:
      ask:
        en: Client A changes the value again. What does client B receive?
        zh: 客户端 A 再次修改这个值，客户端 B 会收到什么？
      answers:
        - {en: Another notification, zh: 又一个通知}
        - {en: The new value, zh: 新的值}
        - {en: Nothing, zh: 什么也收不到}
      right: 3
      why:
        en: >-
          A standard watch fires once and is then removed. To be notified again, the client must set a new
          watch.
        zh: 普通监听只触发一次，随后就被移除。要想再次收到通知，客户端必须重新设置监听。
  - title: {en: A second change, zh: 第二次修改}
    text:
      en: Client A changes the value to blue. Client B no longer has a watch, so it is not notified.
      zh: 客户端 A 把值改为 blue。客户端 B 的监听已经不存在，所以收不到通知。
    show: clients
    do: "A: set /config blue"
    until: [B receives nothing, 15 ms have passed]
    labels:
      B: {en: not notified, zh: 没有收到通知}
  - title: {en: Read and watch again, zh: 重新读取并监听}
    text:
      en: >-
        Client B reads /config and sets a new watch in the same call, so no later change can go unnoticed. It
        gets blue and never sees green. Watches lead a client to the current value, not through every value.
      zh: 客户端 B 在同一次调用中读取 /config 并重新设置监听，所以不会漏掉此后的变化。它读到 blue，却从未见过 green。监听能让客户端得到当前的值，但不保证看到每一个值。
    show: clients
    do: "B: get -w /config"
    until: B receives blue
    slower: 300
    labels:
      B: {en: has read blue, zh: 读到 blue}
  - title: {en: A persistent watch, zh: 持久监听}
    text:
      en: >-
        ZooKeeper 3.6 added persistent watches, which remain after they fire. Client C sets one with addWatch,
        and client A changes the value. Both watchers receive NodeDataChanged, but only client C still has its
        watch.
      zh: ZooKeeper 3.6 新增了持久监听，触发之后仍然有效。客户端 C 用 addWatch 设置持久监听，然后客户端 A 修改值。两个监听者都收到 NodeDataChanged，但只有客户端 C 的监听还在。
    show: clients
    do: ["C@2: addWatch -m PERSISTENT /config", "A: set /config white"]
    until: [B receives NodeDataChanged /config, C receives NodeDataChanged /config]
    labels:
      B: {en: notified, zh: 收到通知}
      C: {en: still watching, zh: 仍在监听}
end: all serve

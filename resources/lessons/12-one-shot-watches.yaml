# yaml-language-server: $schema=lesson.schema.json
# Source: Programmer's Guide, "ZooKeeper Watches" and "Persistent, Recursive Watches".
title: {en: How a watch works, zh: 监听的工作方式}
group: {en: Building applications, zh: 构建应用}
about:
  en: How a client learns that a znode has changed, with standard and with persistent watches.
  zh: 客户端如何得知节点变了：普通监听与持久监听。
servers: 3
steps:
  - title:
      en: Client A stores a colour, which client B needs to know.
      zh: 客户端 A 保存了一种颜色，客户端 B 需要随时知道它。
    show: clients
    do: [start all, "A@1: create /colour red", "B@3: get /colour"]
    until: B receives red
  - title:
      en: Instead of asking repeatedly, client B sets a watch as it reads.
      zh: 客户端 B 不必反复询问，只要在读取时设置监听。
    show: clients
    do: "B: get -w /colour"
    until: B receives red
    labels:
      B: {en: has read red, zh: 读到 red}
  - title:
      en: The colour changes, and client B receives a notification without the new value.
      zh: 颜色变了，客户端 B 收到通知，但通知里没有新的值。
    show: clients
    do: "A: set /colour green"
    until: B receives NodeDataChanged /colour
    labels:
      B: {en: notified, zh: 收到通知}
    question:
      ask:
        en: Client A changes the colour again. What does client B receive?
        zh: 客户端 A 再次修改颜色，客户端 B 会收到什么？
      answers:
        - {en: Another notification, zh: 又一个通知}
        - {en: The new value, zh: 新的值}
        - {en: Nothing, zh: 什么也收不到}
      right: 3
      why:
        en: A standard watch fires only once. To be notified again, the client must set a new watch.
        zh: 普通监听只触发一次。想再收到通知，就得重新设置监听。
  - title:
      en: The colour changes to blue, but client B no longer has a watch.
      zh: 颜色又变成了 blue，可是客户端 B 已经没有监听了。
    show: clients
    do: "A: set /colour blue"
    until: [B receives nothing, 15 ms have passed]
    labels:
      B: {en: not notified, zh: 没有收到通知}
  - title:
      en: Client B reads and watches again, so it gets blue and never sees green.
      zh: 客户端 B 重新读取并监听。它读到 blue，始终没见过 green。
    show: clients
    do: "B: get -w /colour"
    until: B receives blue
    labels:
      B: {en: has read blue, zh: 读到 blue}
  - title:
      en: Client C sets a persistent watch, which remains after it fires.
      zh: 客户端 C 设置了持久监听，这种监听触发后仍然有效。
    show: clients
    do: "C@2: addWatch -m PERSISTENT /colour"
    until: 15 ms have passed
  - title:
      en: The next change notifies both clients, but only client C keeps its watch.
      zh: 下一次修改通知了两个客户端，但只有客户端 C 的监听还在。
    show: clients
    do: "A: set /colour white"
    until: [B receives NodeDataChanged /colour, C receives NodeDataChanged /colour]
    labels:
      B: {en: notified, zh: 收到通知}
      C: {en: still watching, zh: 仍在监听}
end: all serve

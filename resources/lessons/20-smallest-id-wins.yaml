# yaml-language-server: $schema=lesson.schema.json
# Source: FastLeaderElection (totalOrderPredicate).
title: {en: Make server 1 win among five, zh: 让服务器 1 在五台中胜出}
group: {en: Exercises, zh: 练习}
about:
  en: Hard. The server with the smallest ID must beat four others.
  zh: 困难。ID 最小的服务器要胜过另外四台。
servers: 5
steps:
  - title: {en: Make server 1 win among five, zh: 让服务器 1 在五台中胜出}
    draw: [clients, values, states, zxids, epochs]
    setup: [start all, "A@1: create /x 5"]
    goals:
      - text:
          en: Give server 1 a write that servers 2 and 3 lack.
          zh: 让服务器 1 拥有一次服务器 2 和 3 没有的写入。
        when: [1 is ahead of 2 and 3]
      - text:
          en: Let server 1 win an election.
          zh: 让服务器 1 赢得选举。
        when: [1 is LEADING, 1 serves]
    hints:
      - en: A write needs three servers, so two can miss it.
        zh: 一次写入需要三台服务器，所以可以有两台错过它。
      - en: Every other server that has the write would beat server 1.
        zh: 其他拥有这次写入的服务器都会胜过服务器 1。
      - en: Crash servers 4 and 5 before you start servers 2 and 3 again.
        zh: 先让服务器 4 和 5 宕机，再启动服务器 2 和 3。
    allow: [crash, start, "A: set /x 8"]
    fewest: 7
    solution: [crash 2, crash 3, "A: set /x 8", crash 4, crash 5, start 2, start 3]
    success:
      en: Any two quorums share a server, and the one with the newest data wins.
      zh: 任意两个过半的组合必有交集，其中数据最新的当选。

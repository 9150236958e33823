# yaml-language-server: $schema=lesson.schema.json
# Source: ZooKeeper Internals, "Quorums".
title: {en: Elect a leader with the fewest servers, zh: 用最少的服务器选出 Leader}
group: {en: Exercises, zh: 练习}
about:
  en: Easy. Five servers are stopped, and you decide which ones start.
  zh: 简单。五台服务器都已停止，由你决定启动哪几台。
servers: 5
steps:
  - title: {en: Elect a leader with the fewest servers, zh: 用最少的服务器选出 Leader}
    draw: [states, epochs]
    setup: []
    goals:
      - text:
          en: Start just enough servers to elect a leader.
          zh: 启动刚好够数的服务器，选出 Leader。
        when: [epoch is 1]
    hints:
      - en: A quorum is more than half of all servers, including the stopped ones.
        zh: 过半是按全部服务器算的，已停止的也算在内。
    allow: [start]
    fewest: 3
    solution: [start 1, start 2, start 3]
    success:
      en: Three is the smallest number that is more than half of five.
      zh: 五台中要过半，最少就是三台。

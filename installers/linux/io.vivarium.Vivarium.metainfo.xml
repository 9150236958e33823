<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>io.vivarium.Vivarium</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Vivarium</name>
  <summary>ZooKeeper console with a built-in server</summary>
  <description>
    <p>Browse and edit znodes on any ZooKeeper ensemble, run a local ensemble without Java, and observe its leader
      elections.</p>
    <ul>
      <li>Start a local three-server ensemble on ports 2181 to 2183</li>
      <li>Browse a live znode tree, and get a warning before you overwrite another client's change</li>
      <li>Follow each server's election state and zxid in real time</li>
    </ul>
  </description>
  <launchable type="desktop-id">io.vivarium.Vivarium.desktop</launchable>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="0.1.0" date="2026-11-21"/>
  </releases>
</component>

<?xml version="1.0" encoding="UTF-8"?>
<!-- Bundles the console into ${bundle}, of these sources and the jars in ${work}/jars. It needs no Node. -->
<project name="console" default="bundle">
  <uptodate property="current" targetfile="${bundle}/index.html">
    <srcfiles dir="." excludes="node_modules/**"/>
    <srcfiles dir="${work}/jars"/>
  </uptodate>

  <!-- a bundle that is as it was leaves the WAR as it was -->
  <target name="bundle" unless="current">
    <delete dir="${work}/node_modules"/>
    <unzip dest="${work}/node_modules">
      <fileset dir="${work}/jars"/>
      <firstmatchmapper>
        <regexpmapper from="^META-INF/resources/webjars/esbuild[^/]+/[^/]+/bin/esbuild$$" to="esbuild"/>
        <regexpmapper from="^META-INF/resources/_static/at/([^/]+/[^/]+)/[^/]+/(.+)$$" to="@\1/\2"/>
        <!-- older artefacts have lost their scope -->
        <regexpmapper from="^META-INF/resources/_static/reactive-element/[^/]+/(.+)$$" to="@lit/reactive-element/\1"/>
        <regexpmapper from="^META-INF/resources/_static/highlight/[^/]+/(.+)$$" to="@lezer/highlight/\1"/>
        <regexpmapper from="^META-INF/resources/_static/find-cluster-break/[^/]+/(.+)$$" to="@marijn/find-cluster-break/\1"/>
        <regexpmapper from="^META-INF/resources/(?:_static|webjars)/([^/]+)/[^/]+/(.+)$$" to="\1/\2"/>
      </firstmatchmapper>
    </unzip>
    <chmod file="${work}/node_modules/esbuild" perm="u+x"/>
    <!-- a copy, so that what npm has put beside the sources for the checks is never bundled -->
    <sync todir="${work}/sources" overwrite="true">
      <fileset dir="." excludes="node_modules/**"/>
    </sync>
    <delete dir="${bundle}"/>
    <exec executable="${work}/node_modules/esbuild" dir="${work}/sources" failonerror="true">
      <arg line="main.ts main.css --bundle --splitting --minify --format=esm --target=es2023 --charset=utf8 --log-level=warning"/>
      <arg value="--alias:@xterm/xterm=./vendor/xterm/xterm.mjs"/>
      <arg value="--alias:@xterm/addon-fit=./vendor/xterm/addon-fit.mjs"/>
      <arg value="--chunk-names=assets/[name]-[hash]"/>
      <arg value="--outdir=${bundle}"/>
    </exec>
    <concat destfile="${bundle}/licenses.txt" encoding="UTF-8" fixlastline="true">
      <sort><fileset dir="${work}" includes="node_modules/**/LICENSE* sources/vendor/**/LICENSE*"/></sort>
    </concat>
    <copy todir="${bundle}">
      <fileset dir="." includes="icon.svg index.html"/>
    </copy>
  </target>
</project>

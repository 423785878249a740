<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.nakhoda</groupId>
    <artifactId>nakhoda</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>nakhoda-host</artifactId>
  <packaging>jar</packaging>
  <name>Nakhoda :: Host</name>

  <properties>
    <!-- RSA keys are made seven times quicker by optimized code -->
    <test.jvm.args>${test.jvm.args.always}</test.jvm.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.nakhoda</groupId>
      <artifactId>nakhoda-client</artifactId>
    </dependency>
  </dependencies>
</project>

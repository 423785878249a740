<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.nakhoda</groupId>
    <artifactId>nakhoda</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>nakhoda-scheduler</artifactId>
  <packaging>ejb</packaging>
  <name>Nakhoda :: Scheduler</name>

  <dependencies>
    <dependency>
      <groupId>org.nakhoda</groupId>
      <artifactId>nakhoda-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.nakhoda</groupId>
      <artifactId>nakhoda-host</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- devices are selected by expressions -->
    <dependency>
      <groupId>dev.cel</groupId>
      <artifactId>cel</artifactId>
    </dependency>
    <!-- the one that the expression language is built with -->
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <version>${kubernetes-protobuf.version}</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>jakarta.platform</groupId>
      <artifactId>jakarta.jakartaee-api</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>
</project>

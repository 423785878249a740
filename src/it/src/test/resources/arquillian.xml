<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian">
  <!-- configured by the tests, which know its folder and ports; which server it is, the adapter on the class path says -->
  <container qualifier="server" default="true" mode="class"/>
</arquillian>

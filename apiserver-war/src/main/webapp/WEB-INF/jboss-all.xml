<?xml version="1.0" encoding="UTF-8"?>
<jboss xmlns="urn:jboss:1.0">
  <!-- beans are only in archives that say so -->
  <weld xmlns="urn:jboss:weld:1.0" require-bean-descriptor="true"/>
</jboss>

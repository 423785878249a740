-- Who wrote, and what a write is found by. No row is touched, and a master that does not know these columns writes as before.
-- Indexes belong to the single partitions: the leader makes them with each new one, and one by one for those that are there.
alter table event
    add column user_name text,
    add column manager   text,
    add column parent    bigint,
    add column routine   boolean not null default false;

comment on column event.user_name is 'as whom the request acted; null if the master that wrote did not record it';
comment on column event.manager is 'the field manager of the request, else the name of its client';
comment on column event.parent is 'a hash that stands for the object''s owner, or for what an Event is about';
comment on column event.routine is 'a heartbeat, or the end of an Event: left out where people ask what has happened';

create or replace view events as
select revision, at,
       case kind when 'A' then 'ADDED' when 'M' then 'MODIFIED' else 'DELETED' end as type,
       api_group, resource, namespace, name, uid, previous_revision, document::jsonb as object,
       user_name, manager, routine
from event;

-- These snapshots were stored by key alone, so streams of different types shared them. Grains write new ones from the log.
delete from grain_states where type = 'snapshot';

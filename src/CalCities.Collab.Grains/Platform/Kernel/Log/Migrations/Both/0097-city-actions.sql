-- What cities did on bills. Source: a city's letters, or one member's answers to one alert. Action: a CityAction as JSON.
create table city_actions (
    bill {key} not null,
    source {key} not null,
    number integer not null,
    city {key} not null,
    day integer not null,
    action text not null,
    primary key (bill, source, number)
) {strict, without rowid};
create index city_actions_of_city on city_actions (city);

drop table alert_answers;

-- A CityRequest as JSON.
alter table alerts add column request text not null default '';

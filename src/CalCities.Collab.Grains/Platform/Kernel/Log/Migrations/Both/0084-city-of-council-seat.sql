-- The city of the council or commission that a member sits on, which need not be the member's own.
alter table members_list add column body_city {key};
-- The member's city before they were last described, whose page must hear that they have left.
alter table members_list add column former_city {key};
